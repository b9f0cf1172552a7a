import { type Fault, faultFrom } from '../fault.ts';
import type { Journal } from '../journal/journal.ts';
import { allWithProgress, type OnProgress } from '../progress.ts';
import { evaluateGates } from './gate.ts';
import type { Plan, Step } from './step.ts';

export interface PlanCheck {
  /** Ids of the steps that are not done or cannot be checked yet. */
  readonly open: readonly string[];
  /** Faults that would fail a step immediately. */
  readonly faults: readonly { readonly step: Step; readonly fault: Fault }[];
}

/** A dry run: checks every step and evaluates the gates of those that would be applied. Changes nothing. */
export async function checkPlan(
  plan: Plan,
  journal: Journal,
  signal: AbortSignal,
  onProgress?: OnProgress,
): Promise<PlanCheck> {
  const open: string[] = [];
  const faults: { step: Step; fault: Fault }[] = [];
  await allWithProgress(
    plan.map(async (step) => {
      try {
        const verdict = await step.check(journal.pastOf(step.id), signal);
        if (verdict.kind !== 'done') open.push(step.id);
        if (verdict.kind !== 'todo') return;
        const gate = await evaluateGates(step.gates ?? [], verdict.found, signal);
        if (gate.kind === 'stop') faults.push({ step, fault: gate.fault });
      } catch (thrown) {
        const fault = faultFrom(thrown);
        open.push(step.id);
        if (fault.kind !== 'environment') faults.push({ step, fault });
      }
    }),
    onProgress,
  );
  return { open, faults };
}
