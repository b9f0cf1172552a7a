import { defineFault } from '../../../core/fault.ts';

export const repairRefused = defineFault<{ what: string; reasons: readonly string[] }>('agent/repair-refused', {
  kind: 'operator',
  exitCode: 3,
  title: ({ what, reasons }) => `Cannot repair ${what}: ${reasons.join('; ')}`,
  state: () => 'No further change was made. rackwright storage status shows the current state.',
  remedy: () => 'Fix the problems above and run the same command again.',
});

export const splitBrain = defineFault<{ resource: string; sides: readonly string[] }>('agent/split-brain', {
  kind: 'operator',
  exitCode: 3,
  title: ({ resource, sides }) =>
    `The replicas of ${resource} refuse to connect, which indicates a split brain: ${sides.join('; ')}`,
  state: () => 'Each side still has its own writes.',
  remedy: ({ resource }) =>
    `Decide which machine's writes to discard (docs/runbooks/split-brain.md), then run: rackwright storage repair --discard MACHINE/${resource}`,
});

export const storageNotRepaired = defineFault<{ troubles: readonly string[] }>('agent/storage-not-mended', {
  kind: 'operator',
  exitCode: 3,
  title: ({ troubles }) => `Storage is still unhealthy: ${troubles.join('; ')}`,
  state: () => 'The repairs that lose no data did not fix this.',
  remedy: () => 'See docs/runbooks: full-pool.md, dead-disk.md, stalled-resync.md.',
});
