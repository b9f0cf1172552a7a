import type { Journal } from '../../core/journal/journal.ts';
import { type Gate, pass } from '../../core/plan/gate.ts';
import { defineStep, type Plan, type Step, type Verdict } from '../../core/plan/step.ts';

interface Found {
  readonly own: unknown;
  /** The results of the later steps' checks, by step id. */
  readonly later: ReadonlyMap<string, Verdict>;
}

/**
 * Makes `step` run the checks and gates of `later` steps before it is applied, so that it has no effect if one of them
 * would refuse. The later steps still evaluate their own gates, and journal their own overrides.
 */
export function checkAhead(step: Step, later: Plan, journal: Pick<Journal, 'pastOf'>): Step {
  const { gates = [], apply } = step;
  const ownGates = gates.map((gate): Gate<Found> => ({ ...gate, check: ({ own }, signal) => gate.check(own, signal) }));
  const laterGates = later.flatMap(({ id, gates: all = [] }) =>
    all.filter(({ holdsLater }) => !holdsLater).map((gate) => gateOfLaterStep(id, gate)),
  );
  return defineStep<Found>({
    ...step,
    gates: [...ownGates, ...laterGates.filter(({ id }) => !gates.some((gate) => gate.id === id))],
    async check(past, signal) {
      const verdict = await step.check(past, signal);
      if (verdict.kind !== 'todo') return verdict;
      const verdicts = new Map<string, Verdict>();
      for (const { id, check } of later) verdicts.set(id, await check(journal.pastOf(id), signal));
      return { ...verdict, found: { own: verdict.found, later: verdicts } };
    },
    apply: async ({ own }, signal) => apply?.(own, signal),
  });
}

const gateOfLaterStep = (stepId: string, gate: Gate): Gate<Found> => ({
  ...gate,
  async check({ later }, signal) {
    const verdict = later.get(stepId);
    if (verdict?.kind !== 'todo') return pass;
    const answer = await gate.check(verdict.found, signal);
    return answer.kind === 'pass' ? pass : answer;
  },
});
