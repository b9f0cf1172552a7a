import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { type Millis, seconds } from '../../../core/values/millis.ts';
import { scaleTimeout } from '../../../core/values/timeout-scale.ts';
import { machineFinder } from '../../../rack/machines/matching/find-machine.ts';
import { wipeEtcdStepId } from '../../../rack/memory/etcd-restore.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { isOtherMachine } from '../../node/replace/needs-removal.ts';
import { slotOf } from '../../node/replace/slot-of.ts';

/** A rack's control planes, grouped by state. */
export interface ControlPlaneStates {
  /** Running from their disks. A machine that was already asked to bootstrap comes first. */
  readonly living: readonly MachineSpec[];
  /** In maintenance mode: they have no old etcd data, but cannot be bootstrapped either. */
  readonly blank: readonly MachineSpec[];
  /**
   * Unreachable, or a blank replacement for a machine that was not removed yet and still has the old etcd on its disk.
   */
  readonly dead: readonly MachineSpec[];
}

/**
 * Groups the control planes by state. One that an earlier run asked to wipe its data may be rebooting, and counts as
 * dead only after `rebootTimeout`.
 */
export async function classifyControlPlanes(rack: OpenRack, rebootTimeout: Millis): Promise<ControlPlaneStates> {
  const { options, watch, memory, journal } = rack;
  const { clock } = rack.ports;
  const { rackFile, stop, pause, emit } = options;
  const find = machineFinder({ ...rackFile, ...watch });
  const inspect = (entry: MachineSpec) =>
    find(entry, stop).then(
      ({ mode, stage }) => (stage === 'resetting' || stage === 'rebooting' ? 'silent' : mode),
      () => 'silent' as const,
    );
  const until = clock.monotonic() + scaleTimeout(rebootTimeout);
  const modeOf = async (entry: MachineSpec) => {
    let mode = await inspect(entry);
    if (mode !== 'silent' || !journal.pastOf(wipeEtcdStepId(entry.name)).uncertain) return mode;
    emit({ type: 'plan.doubted', reason: `Waiting for ${entry.name}, which was asked to reboot (--wait).` });
    while (mode === 'silent' && clock.monotonic() < until && !pause.aborted) {
      await clock.sleep(seconds(2), pause);
      mode = await inspect(entry);
    }
    return mode;
  };
  const controlPlanes = rackFile.spec.machines.filter(({ role }) => role === 'controlplane');
  const modes = await Promise.all(controlPlanes.map(modeOf));
  const those = (mode: (typeof modes)[number]) => controlPlanes.filter((_, at) => modes[at] === mode);
  const wasStarted = ({ name }: MachineSpec) => name === memory.restore.startedOn();
  const living = those('configured').toSorted((one, other) => Number(wasStarted(other)) - Number(wasStarted(one)));
  const blank = those('maintenance');
  const replaced = blank.filter((one) => memory.installOf(one.name).isConfirmed && isOtherMachine(slotOf(rack, one)));
  return { living, blank, dead: [...those('silent'), ...replaced] };
}
