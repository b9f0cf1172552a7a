import { defineFault } from '../../../core/fault.ts';

export const disksNotFree = defineFault<{ names: readonly string[]; reasons: readonly string[] }>(
  'agent/disks-not-free',
  {
    kind: 'operator',
    exitCode: 3,
    title: ({ names, reasons }) => `Cannot create a storage pool on ${names.join(', ')}: ${reasons.join('; ')}`,
    state: () => 'None of these disks was written: a pool uses all disks that storage selects, or none.',
    remedy: () =>
      'This command never wipes disks. If their contents are not needed, or are left over from an interrupted run, run rackwright storage wipe. Otherwise select other disks under storage.',
  },
);

export const poolNotCreated = defineFault<{ name: string; reasons: readonly string[] }>('agent/pool-not-made', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, reasons }) => `The node agent could not create the pool on ${name}: ${reasons.join('; ')}`,
  state: () => 'Disks that were empty may now hold a partial pool. No other disk was written.',
  remedy: () =>
    'Fix the problems above, remove the partial pool with rackwright storage wipe, and run the same command again.',
});
