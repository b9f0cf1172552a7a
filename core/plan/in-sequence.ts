import type { Plan } from './step.ts';

/** Makes each step depend on the previous one only, replacing its other dependencies. */
export const inSequence = (steps: Plan): Plan =>
  steps.map((step, at) => ({ ...step, after: steps.slice(Math.max(0, at - 1), at).map(({ id }) => id) }));
