import { defineFault } from '../../../core/fault.ts';

export const repairRefused = defineFault<{ what: string; reasons: readonly string[] }>('agent/repair-refused', {
  kind: 'operator',
  exitCode: 3,
  title: ({ what, reasons }) => `The repair of ${what} stops: ${reasons.join('; ')}`,
  state: () => 'Nothing more was changed; rackwright storage status shows how things are.',
  remedy: () => 'See to what is named, and run the same command again.',
});

export const splitBrain = defineFault<{ resource: string; sides: readonly string[] }>('agent/split-brain', {
  kind: 'operator',
  exitCode: 3,
  title: ({ resource, sides }) =>
    `The copies of ${resource} refuse each other, as after a split brain: ${sides.join('; ')}`,
  state: () => 'Each side still has what was written there.',
  remedy: ({ resource }) =>
    `Decide whose writes nobody needs (docs/runbooks/split-brain.md), then: rackwright storage repair --discard MACHINE/${resource}`,
});

export const notMended = defineFault<{ troubles: readonly string[] }>('agent/storage-not-mended', {
  kind: 'operator',
  exitCode: 3,
  title: ({ troubles }) => `Storage is not well: ${troubles.join('; ')}`,
  state: () => 'No repair that loses nothing has helped against this.',
  remedy: () => 'See docs/runbooks: full-pool.md, dead-disk.md, stalled-resync.md.',
});
