import { defineFault } from '../fault.ts';

export const journalBroken = defineFault<{ path: string; line: number; why: string }>('core/journal-broken', {
  kind: 'operator',
  title: ({ path, line, why }) => `Journal ${path} is corrupt at line ${line}: ${why}`,
  state: () => 'Nothing was started. The journal was not changed.',
  remedy: ({ path }) =>
    `Restore ${path} from a backup. It records which disks were approved and whether etcd was bootstrapped. See docs/runbooks/journal.md.`,
});

export const journalOlder = defineFault<{ path: string; endPath: string; seq: number; at: string }>(
  'core/journal-older',
  {
    kind: 'operator',
    exitCode: 3,
    title: ({ path, seq, at }) =>
      `Journal ${path} is out of date or truncated: entry ${seq}, written at ${at}, is missing`,
    state: () => 'Nothing was started. The journal was not changed.',
    remedy: ({ path, endPath }) =>
      `It may be an older copy or belong to another rack: restore the most recent ${path}. If that is lost, docs/runbooks/journal.md lists what to check before you remove ${endPath}.`,
  },
);

export const writerSuperseded = defineFault<{ path: string }>('core/writer-superseded', {
  kind: 'operator',
  exitCode: 5,
  title: ({ path }) => `Another process has taken over journal ${path}`,
  state: () =>
    'This process stopped before making another change. Any records that it wrote after the takeover are ignored.',
  remedy: () => 'Let the other process finish. To follow it, run rackwright watch with the same rack file.',
});
