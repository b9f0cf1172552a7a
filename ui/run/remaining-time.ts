import { criticalPathLength } from '../../core/plan/critical-path.ts';
import { type Millis, millis, minutes } from '../../core/values/millis.ts';
import { type RunView, stepStartTime } from './run-view.ts';

/**
 * Estimates the remaining time of an approved run from its plan and progress. Returns `undefined` before approval,
 * after the run ends and once the estimate is exceeded. `now` is Unix time in milliseconds.
 */
export function remainingTime({ plan, approved, steps, outcome }: RunView, now: Millis): Millis | undefined {
  if (plan === undefined || approved === undefined || outcome !== undefined) return undefined;
  const byId = new Map(steps.map((step) => [step.id, step]));
  const rest = criticalPathLength(plan.steps, ({ id, estimatedMinutes = 0 }) => {
    const step = byId.get(id);
    if (step?.status === 'done') return 0;
    const startedAt = step === undefined ? undefined : stepStartTime(step);
    return Math.max(0, minutes(estimatedMinutes) - (startedAt === undefined ? 0 : now - startedAt));
  });
  return rest === 0 ? undefined : millis(rest);
}
