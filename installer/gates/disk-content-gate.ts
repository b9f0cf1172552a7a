import { defineFault } from '../../core/fault.ts';
import type { TalosObservation } from '../../core/machines/machine.ts';
import { type Gate, pass, stop } from '../../core/plan/gate.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { resolveDisk } from '../../rack/machines/matching/resolve-disk.ts';
import { foundOn } from '../../rack/run/approve-plan.ts';
import type { PlannedFacts } from './planned-facts.ts';

const contentChanged = defineFault<{ name: string; disk: string; shown: string; now: string }>(
  'installer/disk-content-changed',
  {
    kind: 'operator',
    exitCode: 3,
    title: ({ name, disk, shown, now }) =>
      `${disk} on ${name} contained ${shown} when the plan was made, and now contains ${now}`,
    state: ({ name }) => `Nothing was written on ${name}. The other machines continue.`,
    remedy: () => 'Find out what wrote to the disk, then run the same command again: the new plan shows its contents.',
  },
);

/**
 * Stops if the disk's contents changed after the plan was made, because the operator has not approved wiping them. A
 * disk that an earlier run started to write is not in the plan and is not compared.
 */
export const diskContentGate = ({ name, disk }: MachineSpec, { contents }: PlannedFacts): Gate<TalosObservation> => ({
  id: 'disk-content',
  title: 'The disk contains what this plan shows',
  check: async ({ disks }) => {
    const choice = resolveDisk(disk, disks);
    const shown = contents.get(name);
    if (shown === undefined || choice.kind !== 'one' || choice.disk.isUnprobed === true) return pass;
    const now = foundOn(choice.disk);
    return now === shown ? pass : stop(contentChanged({ name, disk: choice.disk.path, shown, now }));
  },
});
