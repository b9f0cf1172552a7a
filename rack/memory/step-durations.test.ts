import { expect, it } from 'vitest';
import { firstHash, hashEntry, type JournalEntry, type JournalRecord } from '../../core/journal/journal-entry.ts';
import { measuredStepMinutes } from './step-durations.ts';

/** Records, each with the minute at which it was written. */
const journal = (...records: readonly (readonly [minute: number, record: JournalRecord])[]): readonly JournalEntry[] =>
  records.map(([minute, record], seq) =>
    hashEntry({ seq, at: new Date(Date.UTC(2026, 11, 17, 0, minute)).toISOString(), record, prev: firstHash }),
  );
const run: JournalRecord = { type: 'run.started', rack: 'demo', command: 'upgrade' };
const started = (step: string): JournalRecord => ({ type: 'step.started', step });
const confirmed = (step: string): JournalRecord => ({ type: 'step.confirmed', step });

it('derives the duration of each kind of step from the journal', () => {
  const learned = measuredStepMinutes(
    journal(
      [0, run],
      [0, started('upgrade/cp-1')],
      [9, confirmed('upgrade/cp-1')],
      // A wait-only step is timed from when its machine came back.
      [12, confirmed('settle/cp-1')],
      [12, started('upgrade/cp-2')],
      [19, confirmed('upgrade/cp-2')],
      [20, started('upgrade/cp-3')],
      // The run was interrupted and resumed the next morning.
      [600, run],
      [601, confirmed('upgrade/cp-3')],
    ),
  );
  expect(Object.fromEntries(learned)).toEqual({ upgrade: 9, settle: 3 });
});
