import type { Event } from '../../core/event.ts';
import { type ExitCode, type Fault, viewOf } from '../../core/fault.ts';
import type { PlanResult } from '../../core/plan/run-plan.ts';

/** How a run on a rack ended. */
export type RunOutcome =
  /** The run succeeded; `what` is the success message. */
  | { readonly kind: 'done'; readonly what: string; readonly next?: string }
  /** A plan with this many pending steps was shown, and nothing was changed. */
  | { readonly kind: 'shown'; readonly steps: number; readonly next?: string }
  | { readonly kind: 'interrupted' }
  | { readonly kind: 'failed'; readonly faults: readonly Fault[] };

/** The outcome of an incomplete plan; `undefined` if all steps are done. */
export function outcomeOf({ failed, held, interrupted }: PlanResult): RunOutcome | undefined {
  if (failed.length > 0) return { kind: 'failed', faults: failed.map(({ fault }) => fault) };
  return interrupted || held.length > 0 ? { kind: 'interrupted' } : undefined;
}

type Finished = Extract<Event, { type: 'run.finished' }>;

const finished = (outcome: string, exitCode: ExitCode, next?: string): Finished => ({
  type: 'run.finished',
  outcome,
  exitCode,
  ...(next === undefined ? {} : { next }),
});

/** Builds the final event of a run (docs/exit-codes.md). `resume` is the command line that resumes it. */
export function describeOutcome(outcome: RunOutcome, resume: string): Finished {
  switch (outcome.kind) {
    case 'done':
      return finished(outcome.what, 0, outcome.next);
    case 'shown':
      return outcome.steps === 0 ? finished('No changes', 0) : finished('plan shown, nothing done', 2, outcome.next);
    case 'interrupted':
      return finished('interrupted at a safe point', 130, resume);
    case 'failed': {
      const [first] = outcome.faults;
      const same = outcome.faults.every((fault) => fault.exitCode === first?.exitCode);
      const exitCode = same ? (first?.exitCode ?? 1) : 1;
      // Only a timeout suggests rerunning the command. Other faults have their own remedy.
      return finished('not finished', exitCode, exitCode === 6 ? resume : undefined);
    }
  }
}

/** Builds the final event of a run that a fault stopped. */
export const describeStop = (fault: Fault): Finished => ({
  ...finished('stopped', fault.exitCode),
  fault: viewOf(fault),
});
