import { overrideGates } from '../../core/plan/override-gates.ts';
import type { PlanView } from '../../core/plan/plan-view.ts';
import { previewGates } from '../../core/plan/preview-gates.ts';
import type { Plan } from '../../core/plan/step.ts';
import type { OpenRack } from './open-rack.ts';
import { previewPlan } from './preview-plan.ts';

/** Adds the current gate results to a plan view, so that the operator does not walk away from a run that will block. */
export async function viewGates(rack: OpenRack, plan: Plan, view: PlanView): Promise<PlanView> {
  const { gateOverrides = new Map(), pause } = rack.options;
  return {
    ...view,
    gates: await previewPlan(rack, (onProgress) =>
      previewGates(overrideGates(plan, gateOverrides), rack.journal, pause, onProgress),
    ),
  };
}
