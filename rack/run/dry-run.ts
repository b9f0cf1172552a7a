import { viewOf } from '../../core/fault.ts';
import { checkPlan } from '../../core/plan/check-plan.ts';
import type { PlanView } from '../../core/plan/plan-view.ts';
import type { Plan } from '../../core/plan/step.ts';
import type { OpenRack } from './open-rack.ts';
import { previewPlan } from './preview-plan.ts';
import type { RunOutcome } from './run-outcome.ts';

/** A dry run: checks every step and its gates once, and changes nothing. It fails if a step would fail. */
export async function runDryRun(rack: OpenRack, view: PlanView, plan: Plan): Promise<RunOutcome> {
  const { journal, options } = rack;
  const { open, faults } = await previewPlan(rack, (onProgress) => checkPlan(plan, journal, options.stop, onProgress));
  // The checks already report blocked machines, and the rest of the plan is still valid.
  const blockedMachines = new Set(
    view.machines.filter(({ blockedBy }) => blockedBy !== undefined).map(({ name }) => name),
  );
  const relevant = faults.filter(({ step: { machine } }) => machine === undefined || !blockedMachines.has(machine));
  // A cordon checks ahead for the steps after it, and so repeats their faults.
  const byCause = Map.groupBy(relevant, ({ step, fault }) => `${step.machine ?? step.id} ${fault.message}`);
  const fatal = [...byCause.values()].flatMap((alike) => alike.slice(0, 1));
  for (const { step, fault } of fatal)
    options.emit({ type: 'step.failed', step: step.id, title: step.title, fault: viewOf(fault) });
  if (fatal.length > 0) return { kind: 'failed', faults: fatal.map(({ fault }) => fault) };
  return { kind: 'shown', steps: open.length };
}
