import type { Journal } from '../../core/journal/journal.ts';

/** Marks each of these steps as never started. */
export async function forgetSteps(
  journal: Pick<Journal, 'pastOf' | 'append'>,
  steps: readonly string[],
  reason: string,
): Promise<void> {
  for (const step of steps) {
    const { uncertain, confirmed } = journal.pastOf(step);
    if (uncertain || confirmed) await journal.append({ type: 'step.permitted', step, reason });
  }
}
