import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { type Millis, seconds } from '../../../core/values/millis.ts';
import { machineFinder } from '../../../rack/machines/choosing/find-machine.ts';
import { emptyStepId } from '../../../rack/memory/etcd-restore.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { isOtherMachine } from '../../node/replace/judge-slot.ts';
import { slotOf } from '../../node/replace/slot-of.ts';

/** The control planes of a rack. */
export interface Lives {
  /** They run from their disks. Whoever was told to begin with the backup comes first. */
  readonly living: readonly MachineSpec[];
  /** In maintenance mode: no data to fear, and nothing to begin with. */
  readonly blank: readonly MachineSpec[];
  /** Silent, or blank in the place of a machine that was not given up yet: that one has the old etcd on its disk. */
  readonly dead: readonly MachineSpec[];
}

/** One that an earlier run has told to give up its data is booting, and counts as dead only after `patience`. */
export async function sortByLife(rack: OpenRack, patience: Millis): Promise<Lives> {
  const { options, watch, memory, journal } = rack;
  const { clock } = rack.ports;
  const { rackFile, stop, pause, emit } = options;
  const find = machineFinder({ ...rackFile, ...watch });
  const look = (entry: MachineSpec) =>
    find(entry, stop).then(
      ({ mode, stage }) => (stage === 'resetting' || stage === 'rebooting' ? 'silent' : mode),
      () => 'silent' as const,
    );
  const until = clock.monotonic() + patience;
  const modeOf = async (entry: MachineSpec) => {
    let mode = await look(entry);
    if (mode !== 'silent' || !journal.pastOf(emptyStepId(entry.name)).uncertain) return mode;
    emit({ type: 'plan.doubted', reason: `${entry.name} was told to reboot, and is waited for (--wait).` });
    while (mode === 'silent' && clock.monotonic() < until && !pause.aborted) {
      await clock.sleep(seconds(2), pause);
      mode = await look(entry);
    }
    return mode;
  };
  const controlPlanes = rackFile.spec.machines.filter(({ role }) => role === 'controlplane');
  const modes = await Promise.all(controlPlanes.map(modeOf));
  const those = (mode: (typeof modes)[number]) => controlPlanes.filter((_, at) => modes[at] === mode);
  const isBegun = ({ name }: MachineSpec) => name === memory.restore.begunOn();
  const living = those('configured').toSorted((one, other) => Number(isBegun(other)) - Number(isBegun(one)));
  const blank = those('maintenance');
  const succeeded = blank.filter((one) => memory.installOf(one.name).isConfirmed && isOtherMachine(slotOf(rack, one)));
  return { living, blank, dead: [...those('silent'), ...succeeded] };
}
