import type { Journal } from '../../core/journal/journal.ts';

type Entries = Pick<Journal, 'entries'>;

/** Which of these steps was started last, in any run; `undefined` if none was. */
export function lastStarted({ entries }: Entries, steps: readonly string[]): string | undefined {
  const record = entries.findLast(({ record: one }) => one.type === 'step.started' && steps.includes(one.step))?.record;
  return record?.type === 'step.started' ? record.step : undefined;
}

/**
 * The machine on which a step of this kind was last started, unless a run has completed since. `stepOf` returns a
 * machine's step id.
 */
export function interruptedMachine({ entries }: Entries, stepOf: (name: string) => string): string | undefined {
  const kind = stepOf('');
  for (const { record } of entries.toReversed()) {
    if (record.type === 'run.ended' && record.outcome === 'done') return undefined;
    if (record.type === 'step.started' && record.step.startsWith(kind)) return record.step.slice(kind.length);
  }
  return undefined;
}
