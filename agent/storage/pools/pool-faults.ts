import { defineFault } from '../../../core/fault.ts';

export const disksNotFree = defineFault<{ names: readonly string[]; reasons: readonly string[] }>(
  'agent/disks-not-free',
  {
    kind: 'operator',
    exitCode: 3,
    title: ({ names, reasons }) => `${names.join(', ')} cannot have a pool: ${reasons.join('; ')}`,
    state: () => 'None of these disks was written: a pool is made of all disks that storage names, or of none.',
    remedy: () =>
      `No disk is wiped here. If nobody misses what is there, rackwright storage wipe takes it off; or name other disks under storage. That holds for what a run has begun and not finished, too.`,
  },
);

export const poolNotMade = defineFault<{ name: string; reasons: readonly string[] }>('agent/pool-not-made', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, reasons }) => `The node agent has made no pool on ${name}: ${reasons.join('; ')}`,
  state: () => 'Disks that were empty may hold a part of it. No other disk was written.',
  remedy: () =>
    'See to what is named, take that part off with rackwright storage wipe, and run the same command again.',
});
