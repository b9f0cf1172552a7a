import type { Gate } from './gate.ts';
import { blocked, done, type Step } from './step.ts';

/**
 * A step that is done once a gate passes. Use it for conditions that must hold before the prompt or before any other
 * step.
 */
export const awaitGate = (gate: Gate, step: Pick<Step, 'id' | 'title' | 'after' | 'timeout'>): Step => ({
  ...step,
  async check(_past, signal) {
    const answer = await gate.check(undefined, signal);
    if (answer.kind === 'stop') throw answer.fault;
    return answer.kind === 'pass' ? done : blocked(answer.reason);
  },
});
