import { defineFault } from '../../../core/fault.ts';
import type { Disk, TalosObservation } from '../../../core/machines/machine.ts';
import { blocked, defineStep, done, type Step, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import { diskChanged } from '../../../installer/steps/installer-faults.ts';
import { powerCycleRequired } from '../../../rack/machines/machine-faults.ts';
import type { FindMachine } from '../../../rack/machines/matching/find-machine.ts';
import { type DiskId, idOf, systemIdOf } from '../../../rack/machines/matching/resolve-disk.ts';

const runsFromDisk = defineFault<{ name: string; stage: string }>('installer/wipe-of-running', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, stage }) => `${name} is not in maintenance mode: it runs from its disk (${stage})`,
  state: () => 'None of its disks was touched.',
  remedy: ({ name }) =>
    `Use rackwright reset ${name} RACKFILE, which removes it from its cluster before wiping its disk.`,
});

const oldDiskUnidentifiable = defineFault<{ name: string; disk: string }>('installer/old-disk-nameless', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, disk }) => `${name} has an old Talos install on ${disk}, which has no unique serial number or WWID`,
  state: () => 'None of its disks was touched.',
  remedy: () => 'Remove the disk or wipe it by other means: Rackwright never wipes a disk that it cannot identify.',
});

export interface OldDisk {
  readonly disk: Disk;
  readonly id: DiskId;
}

/**
 * Returns the disk whose old Talos install would make a machine in maintenance mode skip the install, or `undefined` if
 * there is none. Faults: `installer/wipe-of-running`, `installer/old-disk-nameless`.
 */
export function oldDiskOf(name: string, { mode, stage, systemDisk, disks }: TalosObservation): OldDisk | undefined {
  if (mode !== 'maintenance') throw runsFromDisk({ name, stage });
  const disk = disks.find((one) => one.name === systemDisk);
  if (disk === undefined) return undefined;
  const id = disk.array === undefined ? idOf(disk, disks) : systemIdOf(disk, disks);
  if (id === undefined) throw oldDiskUnidentifiable({ name, disk: disk.path });
  return { disk, id };
}

export interface WipeMachine {
  readonly entry: MachineSpec;
  /** The disk shown to the operator. Absent if the machine only needs a reboot. */
  readonly approved: DiskId | undefined;
  readonly find: FindMachine;
  readonly wipe: (observation: TalosObservation, old: OldDisk, signal: AbortSignal) => Promise<void>;
}

/**
 * Step that wipes an old Talos install in maintenance mode. It is done once the install is gone from the disk and from
 * the running Talos' cached state.
 */
export const wipeMachine = ({ entry, approved, find, wipe }: WipeMachine): Step =>
  defineStep<{ readonly observation: TalosObservation; readonly old: OldDisk }>({
    id: `wipe/${entry.name}`,
    title: `Wipe the old Talos install on ${entry.name}`,
    machine: entry.name,
    after: [],
    timeout: minutes(60),
    async check(_past, signal) {
      const { name } = entry;
      const observation = await find(entry, signal);
      const { stage, holdsMeta } = observation;
      const old = oldDiskOf(name, observation);
      if (stage !== 'maintenance') return blocked(`is in maintenance mode, still in stage ${stage}`);
      if (old === undefined) return holdsMeta ? blocked(powerCycleRequired(name)) : done;
      if (old.id !== approved) throw diskChanged({ name, approved: approved ?? 'none', now: old.id });
      return todo(`has an old Talos install on ${old.disk.path}`, { found: { observation, old } });
    },
    apply: ({ observation, old }, signal) => wipe(observation, old, signal),
  });
