import type { JournalEntry } from '../../core/journal/journal-entry.ts';
import { parseTimestamp } from '../../core/values/timestamp.ts';

/** Only recent samples count, because the machines may have changed. */
const maxSamples = 10;

/**
 * The median duration in minutes of each kind of step on this rack; `upgrade` covers `upgrade/cp-1` and so on. A step
 * is timed from start to confirmation. A wait-only step is timed from the previous confirmation on the same machine.
 */
export function measuredStepMinutes(entries: readonly JournalEntry[]): ReadonlyMap<string, number> {
  const spans = new Map<string, number[]>();
  let started = new Map<string, number>();
  let doneBefore = new Map<string, number>();
  for (const { at, record } of entries) {
    const now = parseTimestamp(at);
    if (now === undefined) continue;
    if (record.type === 'run.started') {
      // Time between runs is not step time.
      started = new Map();
      doneBefore = new Map();
    }
    if (record.type === 'step.started') started.set(record.step, now);
    if (record.type !== 'step.confirmed') continue;
    const [kind = '', machine] = record.step.split('/');
    const startedAt = started.get(record.step) ?? (machine === undefined ? undefined : doneBefore.get(machine));
    if (startedAt !== undefined && now >= startedAt)
      spans.set(kind, [...(spans.get(kind) ?? []), (now - startedAt) / 60_000]);
    if (machine !== undefined) doneBefore.set(machine, now);
  }
  return new Map([...spans].map(([kind, minutes]) => [kind, Math.ceil(medianOf(minutes.slice(-maxSamples)))]));
}

function medianOf(values: readonly number[]): number {
  const sorted = values.toSorted((one, other) => one - other);
  return sorted[Math.floor(sorted.length / 2)] ?? 0;
}
