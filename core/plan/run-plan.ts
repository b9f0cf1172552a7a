import { type Fault, faultFrom, viewOf } from '../fault.ts';
import { createConcurrencySlots } from './concurrency-slots.ts';
import { planImpossible } from './plan-faults.ts';
import { namesOf, runStep, type StepRun } from './run-step.ts';
import type { Plan, Step } from './step.ts';

export interface PlanRun extends Omit<StepRun, 'turns'> {
  readonly plan: Plan;
}

export interface PlanResult {
  readonly done: readonly string[];
  readonly failed: readonly { readonly step: Step; readonly fault: Fault }[];
  /** Not started, because a dependency failed. */
  readonly held: readonly string[];
  readonly interrupted: boolean;
}

/**
 * Runs a plan, with ready steps in parallel. Each goes through `check` → gates → journal `started` → `apply` → `check`,
 * until it is done or times out. A failed step holds only its dependents. To resume, build the plan again and call this
 * again. Rejects only if the journal cannot be written or the plan is out of order, and only once no step is in flight.
 */
export async function runPlan(run: PlanRun): Promise<PlanResult> {
  const lost = new AbortController();
  const pause = AbortSignal.any([run.pause, run.stop, lost.signal]);
  const done: string[] = [];
  const failed: { step: Step; fault: Fault }[] = [];
  const held: string[] = [];
  const turns = createConcurrencySlots();

  const finish = async (step: Step, before: readonly Promise<boolean>[]): Promise<boolean> => {
    const results = await Promise.all(before);
    if (pause.aborted) return false;
    if (!results.every(Boolean)) {
      held.push(step.id);
      run.emit({ type: 'step.held', ...namesOf(step), because: step.after.filter((_, at) => !results[at]).join(', ') });
      return false;
    }
    try {
      const isDone = await runStep(step, { ...run, pause, turns });
      if (isDone) done.push(step.id);
      return isDone;
    } catch (thrown) {
      const fault = faultFrom(thrown);
      failed.push({ step, fault });
      run.emit({ type: 'step.failed', ...namesOf(step), fault: viewOf(fault) });
      await run.journal
        .append({ type: 'step.failed', step: step.id, fault: viewOf(fault) })
        .catch((reason: unknown) => {
          lost.abort(reason);
        });
      return false;
    }
  };

  const ends = new Map<string, () => Promise<boolean>>();
  for (const step of run.plan) {
    const before = step.after.map((needs) => {
      const end = ends.get(needs);
      if (end === undefined) throw planImpossible({ step: step.id, needs });
      return end;
    });
    ends.set(
      step.id,
      once(() =>
        finish(
          step,
          before.map((end) => end()),
        ),
      ),
    );
  }
  await Promise.all(ends.values().map((end) => end()));
  if (lost.signal.aborted) throw faultFrom(lost.signal.reason);
  return { done, failed, held, interrupted: pause.aborted };
}

function once<T>(make: () => Promise<T>): () => Promise<T> {
  let made: Promise<T> | undefined;
  return () => (made ??= make());
}
