import { expect, it } from 'vitest';
import { MemoryFiles } from '../../test/fakes/memory-files.ts';
import { followRuns } from './follow-runs.ts';

const runOf = (command: string, at: string) =>
  [
    { type: 'run.started', command, rack: 'rack-7', machines: [], at },
    { type: 'run.finished', outcome: command, exitCode: 0, at },
  ]
    .map((event) => `${JSON.stringify(event)}\n`)
    .join('');

it('reports each run once, including one that starts and ends between two polls', async () => {
  const files = new MemoryFiles();
  const leaving = new AbortController();
  await files.appendDurably('/state/events.jsonl', runOf('up', '2026-01-01T10:00:00Z'));
  const meanwhile = [
    () => files.appendDurably('/state/events.jsonl', runOf('upgrade', '2026-01-01T11:00:00Z')),
    async () => undefined,
  ];
  const clock = { sleep: async () => (meanwhile.shift() ?? (() => leaving.abort()))() };
  const events = await Array.fromAsync(followRuns('/state', { files, clock }, async () => false, leaving.signal));
  expect(events.flatMap((event) => (event.type === 'run.finished' ? [event.outcome] : []))).toEqual(['up', 'upgrade']);
});
