import { overrideGates } from '../../core/plan/override-gates.ts';
import type { PlanView } from '../../core/plan/plan-view.ts';
import type { Plan } from '../../core/plan/step.ts';
import { surveyGates } from '../../core/plan/survey-gates.ts';
import type { OpenRack } from './open-rack.ts';

/** The same view with what each gate of its plan answers now, so that nobody leaves a run that is going to stand still. */
export async function viewGates({ glance, journal, options }: OpenRack, plan: Plan, view: PlanView): Promise<PlanView> {
  const { gateOverrides = new Map(), pause } = options;
  return { ...view, gates: await glance.during(() => surveyGates(overrideGates(plan, gateOverrides), journal, pause)) };
}
