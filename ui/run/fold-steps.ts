import type { PlanView } from '../../core/plan/plan-view.ts';
import type { RunView, StepView } from './run-view.ts';

/** Returns a plan's steps, keeping the state of those that are already known. */
export function foldPlan(steps: readonly StepView[], plan: PlanView): readonly StepView[] {
  const known = new Map(steps.map((step) => [step.id, step]));
  return plan.steps.map(
    ({ id, title, machine }) =>
      known.get(id) ?? {
        id,
        title,
        status: 'planned',
        ...(machine === undefined ? {} : { machine }),
      },
  );
}

/**
 * Applies a change to one step. A step starts with its first event and is `waiting` until an event says otherwise. A
 * reason and its deadline last until the next reason or the end of the step.
 */
export function changeStep(
  view: RunView,
  event: { readonly at: string; readonly step: string; readonly title: string; readonly machine?: string },
  change: Partial<StepView>,
): RunView {
  const at = view.steps.findIndex((step) => step.id === event.step);
  const before = view.steps[at] ?? {
    id: event.step,
    title: event.title,
    status: 'planned',
    ...(event.machine === undefined ? {} : { machine: event.machine }),
  };
  const { reason, deadline, ...rest } = before;
  const isOver = hasEnded(change) || change.reason !== undefined;
  const after: StepView = {
    ...rest,
    status: before.status === 'planned' ? 'waiting' : before.status,
    ...(reason === undefined || isOver ? {} : { reason }),
    ...(deadline === undefined || isOver ? {} : { deadline }),
    since: before.since ?? event.at,
    title: event.title,
    ...change,
  };
  return { ...view, steps: at < 0 ? [...view.steps, after] : view.steps.with(at, after) };
}

const hasEnded = ({ status }: Partial<StepView>): boolean =>
  status === 'done' || status === 'failed' || status === 'held';
