import type { Plan } from './step.ts';

/** Each step after the one before it, whatever it came after so far. */
export const inSequence = (steps: Plan): Plan =>
  steps.map((step, at) => ({ ...step, after: steps.slice(Math.max(0, at - 1), at).map(({ id }) => id) }));
