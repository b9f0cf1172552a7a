import { defineFault } from '../../../core/fault.ts';
import type { TalosObservation } from '../../../core/machines/machine.ts';
import { blocked, defineStep, done, type Step, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { FindMachine } from '../../../rack/machines/matching/find-machine.ts';
import { type DiskId, isCoveredBy, systemIdOf } from '../../../rack/machines/matching/resolve-disk.ts';
import { decodeMachineHistory, encodeMachineSnapshot, resetStepId } from '../../../rack/memory/machine-history.ts';
import { drbdDevices, unprobedDrbdCandidate } from '../../disruption/gates/drbd-devices.ts';
import { decodeOtherDisks, encodeOtherDisks, type WipedDisk } from './other-wiped-disks.ts';

const resetFailed = defineFault<{ name: string; stage: string }>('installer/reset-failed', {
  kind: 'operator',
  title: ({ name, stage }) => `${name} rebooted after the reset request, but still runs from its disk (${stage})`,
  state: () => 'Its disk was not wiped. It has already been removed from etcd and Kubernetes.',
  remedy: ({ name }) => `Check its log (talosctl dmesg), then run the same command with --retry reset/${name}`,
  retry: ({ name }) => resetStepId(name),
});

const systemDiskChanged = defineFault<{ name: string; approved: string; now: string }>(
  'installer/system-disk-changed',
  {
    kind: 'operator',
    exitCode: 3,
    title: ({ name, approved, now }) =>
      `The disks that a reset of ${name} wipes have changed: ${approved} was approved, but it would wipe ${now}`,
    state: () => 'None of its disks was touched.',
    remedy: () => 'Run the same command again to review and approve the disks.',
  },
);

const drbdInUse = defineFault<{ name: string; devices: readonly string[] }>('installer/drbd-in-use', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, devices }) => `DRBD is in use on ${name}: ${devices.join(', ')}`,
  state: () => 'None of its disks was touched.',
  remedy: () =>
    'Its replicas may be the last good ones, and LINSTOR cannot be queried without Kubernetes. Restore Kubernetes, then run the same command again.',
});

export interface ResetMachine {
  readonly entry: MachineSpec;
  readonly after: readonly string[];
  /** The system disk shown to the operator. Absent if the machine was already in maintenance mode. */
  readonly approved: DiskId | undefined;
  /** The other disks shown to the operator, which hold a system volume. */
  readonly approvedOthers: readonly DiskId[];
  /** Reads which other disks Talos would wipe now. */
  readonly readOthers: (observation: TalosObservation, signal: AbortSignal) => Promise<readonly WipedDisk[]>;
  /** Whether a gate of this step queries LINSTOR. If not, a machine with DRBD in use is never reset. */
  readonly isLinstorGated?: boolean;
  readonly find: FindMachine;
  /** Lets the machine boot Talos again: attaches any virtual media, and records that it is no longer installed. */
  readonly forget: () => Promise<void>;
  readonly reset: (observation: TalosObservation, signal: AbortSignal) => Promise<void>;
}

/**
 * Step that wipes the system disk and every disk with a system volume, and returns the machine to maintenance mode.
 * The reset is requested only within one boot: if the machine boots from its disk again, the operator has to investigate.
 */
export function resetMachine({
  entry,
  after,
  approved,
  approvedOthers,
  readOthers,
  isLinstorGated = false,
  find,
  forget,
  reset,
}: ResetMachine): Step {
  const { name } = entry;
  const ensureMayWipe = async (observation: TalosObservation, signal: AbortSignal) => {
    const now = systemDiskId(observation);
    if (now === undefined || now !== approved) {
      throw systemDiskChanged({ name, approved: approved ?? 'none', now: now ?? 'an unidentifiable disk' });
    }
    const others = (await readOthers(observation, signal)).map(({ id }) => id);
    if (others.length !== approvedOthers.length || others.some((id) => !approvedOthers.includes(id))) {
      const listOf = (ids: readonly DiskId[]) => [now, ...ids].join(' and ');
      throw systemDiskChanged({ name, approved: listOf(approvedOthers), now: listOf(others) });
    }
    const devices = drbdDevices(observation);
    if (devices.length > 0 && !isLinstorGated) throw drbdInUse({ name, devices });
  };
  return defineStep<TalosObservation>({
    id: resetStepId(name),
    title: `Reset ${name} to maintenance mode`,
    machine: name,
    after,
    timeout: minutes(30),
    once: true,
    async check(past, signal) {
      const observation = await find(entry, signal);
      const { mode, stage, bootMark } = observation;
      const recorded = decodeMachineHistory(past);
      if (mode === 'maintenance') {
        if (stage !== 'maintenance') return blocked(`is in maintenance mode, still in stage ${stage}`);
        const left = [recorded.disk, ...decodeOtherDisks(past.memory)]
          .map((disk) => describeLeftovers(observation, disk))
          .find((one) => one !== undefined);
        return left === undefined ? done : blocked(`is in maintenance mode, ${left}`);
      }
      if (stage === 'resetting' || stage === 'rebooting') return blocked(stage);
      if (past.uncertain && recorded.bootMark !== bootMark) throw resetFailed({ name, stage });
      await ensureMayWipe(observation, signal);
      const unread = unprobedDrbdCandidate(observation);
      if (unread !== undefined) return blocked(`cannot yet tell whether DRBD uses ${unread}`);
      const memory = {
        ...encodeMachineSnapshot({ bootMark, disk: approved, macs: [] }),
        ...encodeOtherDisks(approvedOthers),
      };
      return todo('runs from its disk', { found: observation, memory, untouched: true });
    },
    async apply({ bootMark }, signal) {
      const observation = await find(entry, signal);
      if (observation.mode !== 'configured' || observation.bootMark !== bootMark) return;
      await ensureMayWipe(observation, signal);
      // Record this before the wipe: with an empty disk, the machine can only boot from the network.
      await forget();
      await reset(observation, signal);
    },
  });
}

/**
 * Returns the ID of the disk that Talos runs from, or `undefined` if it is unknown or cannot be identified uniquely.
 */
export function systemDiskId({ disks, systemDisk }: TalosObservation): DiskId | undefined {
  const disk = disks.find((one) => one.name === systemDisk);
  return disk === undefined ? undefined : systemIdOf(disk, disks);
}

/** Describes what remains of an install. If the wiped disk was not recorded, all disks are checked. */
function describeLeftovers({ systemDisk, disks, leftovers }: TalosObservation, wiped?: string): string | undefined {
  if (systemDisk !== undefined) return `with Talos still on ${systemDisk}`;
  const concerned = disks.filter((disk) =>
    wiped === undefined ? !disk.readOnly && disk.transport !== undefined : isCoveredBy(wiped, disk, disks),
  );
  if (wiped !== undefined && concerned.length === 0) return `but does not list the wiped disk ${wiped}`;
  const unread = concerned.find(({ isUnprobed }) => isUnprobed);
  if (unread !== undefined) return `but ${unread.path} has not been probed yet`;
  if (leftovers === undefined) return 'but its disks have not been probed yet';
  const left = leftovers.find(
    ({ disk, mayHold }) =>
      concerned.some(({ name }) => name === disk) && (wiped !== undefined || mayHold !== 'user data'),
  );
  return left === undefined ? undefined : `with ${left.label} from an earlier install still on ${left.partition}`;
}
