import { evaluateGates } from '../../core/plan/gate.ts';
import type { Step, StepHistory } from '../../core/plan/step.ts';

/**
 * Runs a step once as the engine would: check, gates, apply. Throws if the step is not `todo` or a gate does not pass.
 */
export async function applyStep(step: Step, past: StepHistory = { uncertain: false, confirmed: false }): Promise<void> {
  const { signal } = new AbortController();
  const verdict = await step.check(past, signal);
  if (verdict.kind !== 'todo') throw new Error(`${step.id} is not todo: ${JSON.stringify(verdict)}`);
  const gate = await evaluateGates(step.gates ?? [], verdict.found, signal);
  if (gate.kind === 'stop') throw gate.fault;
  if (gate.kind === 'wait') throw new Error(gate.reason);
  await step.apply?.(verdict.found, signal);
}
