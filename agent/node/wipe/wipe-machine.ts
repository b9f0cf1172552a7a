import { defineFault } from '../../../core/fault.ts';
import type { Disk, TalosObservation } from '../../../core/machines/machine.ts';
import { blocked, defineStep, done, type Step, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import { diskChanged } from '../../../installer/steps/installer-faults.ts';
import type { FindMachine } from '../../../rack/machines/choosing/find-machine.ts';
import { type DiskId, idOf } from '../../../rack/machines/choosing/resolve-disk.ts';
import { takesItselfForInstalled } from '../../../rack/machines/machine-faults.ts';

const runsFromDisk = defineFault<{ name: string; stage: string }>('installer/wipe-of-running', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, stage }) => `${name} is not in maintenance mode: it runs from its disk (${stage})`,
  state: () => 'None of its disks was touched.',
  remedy: ({ name }) => `rackwright reset ${name} RACKFILE takes it out of its cluster first, and wipes its disk then.`,
});

const oldDiskNameless = defineFault<{ name: string; disk: string }>('installer/old-disk-nameless', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, disk }) => `${name} has an old Talos on ${disk}, which has no serial or WWID of its own`,
  state: () => 'None of its disks was touched.',
  remedy: () => 'Pull it out, or wipe it by other means: no disk is wiped here that cannot be named.',
});

export interface OldDisk {
  readonly disk: Disk;
  readonly id: DiskId;
}

/**
 * The disk for whose sake a machine in maintenance mode would install nothing; `undefined` when there is none. Faults
 * `installer/wipe-of-running`, `installer/old-disk-nameless`.
 */
export function oldDiskOf(name: string, { mode, stage, systemDisk, disks }: TalosObservation): OldDisk | undefined {
  if (mode !== 'maintenance') throw runsFromDisk({ name, stage });
  const disk = disks.find((one) => one.name === systemDisk);
  if (disk === undefined) return undefined;
  const id = idOf(disk, disks);
  if (id === undefined) throw oldDiskNameless({ name, disk: disk.path });
  return { disk, id };
}

export interface WipeMachine {
  readonly entry: MachineSpec;
  /** The disk that the operator was shown; absent for a machine that only has to start anew. */
  readonly approved: DiskId | undefined;
  readonly find: FindMachine;
  readonly wipe: (observation: TalosObservation, old: OldDisk, signal: AbortSignal) => Promise<void>;
}

/** A machine in maintenance mode has no old Talos any more, neither on a disk nor in the mind of the one that runs. */
export const wipeMachine = ({ entry, approved, find, wipe }: WipeMachine): Step =>
  defineStep<{ readonly observation: TalosObservation; readonly old: OldDisk }>({
    id: `wipe/${entry.name}`,
    title: `Wipe the old Talos of ${entry.name}`,
    machine: entry.name,
    after: [],
    timeout: minutes(60),
    async check(_past, signal) {
      const { name } = entry;
      const observation = await find(entry, signal);
      const { stage, holdsMeta } = observation;
      const old = oldDiskOf(name, observation);
      if (stage !== 'maintenance') return blocked(`is in maintenance mode, and still ${stage}`);
      if (old === undefined) return holdsMeta ? blocked(takesItselfForInstalled(name)) : done;
      if (old.id !== approved) throw diskChanged({ name, approved: approved ?? 'none', now: old.id });
      return todo(`has an old Talos on ${old.disk.path}`, { found: { observation, old } });
    },
    apply: ({ observation, old }, signal) => wipe(observation, old, signal),
  });
