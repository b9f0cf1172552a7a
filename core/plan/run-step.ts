import type { Emit } from '../event.ts';
import { faultFrom } from '../fault.ts';
import type { Journal } from '../journal/journal.ts';
import type { Clock } from '../ports.ts';
import type { Millis } from '../values/millis.ts';
import { scaleTimeout } from '../values/timeout-scale.ts';
import type { ConcurrencySlots } from './concurrency-slots.ts';
import { evaluateGates, type GateVerdict } from './gate.ts';
import { onceUncertain, stepTimeout } from './plan-faults.ts';
import type { Step, StepHistory, Verdict } from './step.ts';

export interface StepRun {
  readonly journal: Journal;
  readonly clock: Clock;
  readonly emit: Emit;
  readonly pollEvery: Millis;
  /** First interrupt: start nothing new, and wait for steps that have been applied. */
  readonly pause: AbortSignal;
  /** Second interrupt: abort effects in flight and stop waiting. */
  readonly stop: AbortSignal;
  readonly turns: ConcurrencySlots;
}

/** Runs one step. Returns true if it is done and false if it was interrupted; throws the fault that failed it. */
export async function runStep(step: Step, run: StepRun): Promise<boolean> {
  const { clock, journal, emit, turns } = run;
  const timeout = scaleTimeout(step.timeout);
  let startedAt = clock.monotonic();
  const stepAbort = new AbortController();
  let isInProgress = false;
  let wasJustApplied = false;
  let isQueued = false;
  let reason = '';
  /** `isPatient`: the timeout is suspended during this wait. */
  const wait = (why: string, isPatient = false) => {
    const left = isPatient ? {} : { leftMillis: timeout - (clock.monotonic() - startedAt) };
    if (why !== reason) emit({ type: 'step.waiting', ...namesOf(step), reason: why, ...left });
    reason = why;
  };
  const isPaused = () => run.pause.aborted;
  const onPause = () => isInProgress || stepAbort.abort();
  const onStop = () => stepAbort.abort();
  run.pause.addEventListener('abort', onPause, { once: true });
  run.stop.addEventListener('abort', onStop, { once: true });
  try {
    for (;;) {
      // Do not check a queued step until it has a slot: there may be hundreds, and the results would be unused.
      if (isQueued && !stepAbort.signal.aborted) {
        startedAt = clock.monotonic();
        if (!turns.take(step, false)) {
          await clock.sleep(run.pollEvery, stepAbort.signal);
          continue;
        }
      }
      const past = journal.pastOf(step.id);
      const verdict = await checkStep(step, past, stepAbort.signal);
      if (verdict.kind === 'done') {
        if (past.uncertain || !past.confirmed) await journal.append({ type: 'step.confirmed', step: step.id });
        emit({ type: 'step.done', ...namesOf(step), alreadyDone: reason === '' && !isInProgress });
        return true;
      }
      if (stepAbort.signal.aborted) return false;
      // After an apply, check immediately and then poll. A `once` step is applied at most once per run.
      const isIdle = !wasJustApplied && !isPaused() && !(step.once && isInProgress);
      wasJustApplied = false;
      // A step started by an earlier run is still in progress and counts towards the limit.
      const isResumed = past.uncertain && verdict.kind === 'blocked';
      if ((verdict.kind === 'todo' || isResumed) && !isPaused() && !turns.take(step, isResumed)) {
        wait(turns.reason(step), true);
        isQueued = true;
        continue;
      }
      if (isQueued && verdict.kind === 'blocked' && !isResumed) turns.releaseSlot(step);
      isQueued = false;
      if (verdict.kind === 'todo' && step.apply !== undefined && isIdle) {
        if (!mayApply(step, past, verdict)) {
          throw onceUncertain({ title: step.title, step: step.id, reason: verdict.reason });
        }
        const gate = await evaluateGates(step.gates ?? [], verdict.found, stepAbort.signal);
        // Start nothing if the run was interrupted while the gates were evaluated.
        if (isPaused()) continue;
        if (gate.kind === 'stop') throw gate.fault;
        if (gate.kind === 'wait') {
          if (!isInProgress) turns.releaseSlot(step);
          wait(gate.reason, gate.isPatient);
          if (gate.isPatient) startedAt = clock.monotonic();
        } else {
          isInProgress = true;
          const failure = await applyStep(step, verdict, gate, run);
          if (failure === undefined) {
            wasJustApplied = true;
            continue;
          }
          isInProgress = false;
          if (isPaused()) return false;
          wait(failure);
        }
      } else {
        wait(verdict.reason);
      }
      if (clock.monotonic() - startedAt >= timeout) {
        throw stepTimeout({ title: step.title, after: timeout, reason });
      }
      const { endsIn = run.pollEvery } = verdict.kind === 'blocked' ? verdict : {};
      await clock.sleep(endsIn < run.pollEvery ? endsIn : run.pollEvery, stepAbort.signal);
    }
  } finally {
    turns.releaseSlot(step);
    run.pause.removeEventListener('abort', onPause);
    run.stop.removeEventListener('abort', onStop);
  }
}

type Todo = Extract<Verdict, { kind: 'todo' }>;

/**
 * Journals the overrides and the start of the step, then applies it. Returns the error message of a retryable failure.
 */
async function applyStep(
  step: Step,
  { memory, found }: Todo,
  { overridden = [] }: Extract<GateVerdict, { kind: 'pass' }>,
  { journal, emit, stop }: StepRun,
): Promise<string | undefined> {
  const machine = step.machine === undefined ? {} : { machine: step.machine };
  for (const one of overridden) await journal.append({ type: 'check.overridden', ...one, ...machine });
  await journal.append({ type: 'step.started', step: step.id, ...(memory === undefined ? {} : { memory }) });
  emit({ type: 'step.started', ...namesOf(step) });
  return attempt(() => step.apply?.(found, stop));
}

/** A `once` step may start only if it never started, or if `check` proves that its unconfirmed start had no effect. */
function mayApply(step: Step, past: StepHistory, verdict: Todo): boolean {
  if (!step.once) return true;
  if (past.confirmed) return false;
  return !past.uncertain || verdict.untouched === true;
}

/** Checks a step. An environment fault counts as blocked; any other fault fails the step. */
async function checkStep(step: Step, past: StepHistory, signal: AbortSignal): Promise<Verdict> {
  let verdict: Verdict | undefined;
  const failure = await attempt(async () => {
    verdict = await step.check(past, signal);
  });
  return verdict ?? { kind: 'blocked', reason: failure ?? 'no response' };
}

/** Returns the message of an environment fault, or `undefined` on success. Other faults are rethrown. */
async function attempt(effect: () => Promise<void> | undefined): Promise<string | undefined> {
  try {
    await effect();
    return undefined;
  } catch (thrown) {
    const fault = faultFrom(thrown);
    if (fault.kind !== 'environment') throw fault;
    return fault.message;
  }
}

export const namesOf = ({ id, title, machine }: Step) => ({
  step: id,
  title,
  ...(machine === undefined ? {} : { machine }),
});
