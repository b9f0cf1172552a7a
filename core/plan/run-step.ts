import type { Emit } from '../event.ts';
import { faultFrom } from '../fault.ts';
import type { Journal } from '../journal/journal.ts';
import type { Clock } from '../ports.ts';
import type { Millis } from '../values/millis.ts';
import { askGates, type GateAnswer } from './gate.ts';
import { onceUncertain, stepTimeout } from './plan-faults.ts';
import type { Step, StepPast, Verdict } from './step.ts';
import type { Turns } from './take-turns.ts';

export interface StepRun {
  readonly journal: Journal;
  readonly clock: Clock;
  readonly emit: Emit;
  readonly pollEvery: Millis;
  /** First interrupt: start nothing new, and wait for steps that have been applied. */
  readonly pause: AbortSignal;
  /** Second interrupt: abort effects in flight and stop waiting. */
  readonly stop: AbortSignal;
  readonly turns: Turns;
}

/** Runs one step. Returns true if it is done and false if it was interrupted; throws the fault that failed it. */
export async function runStep(step: Step, run: StepRun): Promise<boolean> {
  const { clock, journal, emit, turns } = run;
  let begun = clock.monotonic();
  const life = new AbortController();
  let isUnderWay = false;
  let isFresh = false;
  let isQueued = false;
  let reason = '';
  /** `isPatient`: the timeout is suspended during this wait. */
  const wait = (why: string, isPatient = false) => {
    const left = isPatient ? {} : { leftMillis: step.timeout - (clock.monotonic() - begun) };
    if (why !== reason) emit({ type: 'step.waiting', ...namesOf(step), reason: why, ...left });
    reason = why;
  };
  const isPaused = () => run.pause.aborted;
  const onPause = () => isUnderWay || life.abort();
  const onStop = () => life.abort();
  run.pause.addEventListener('abort', onPause, { once: true });
  run.stop.addEventListener('abort', onStop, { once: true });
  try {
    for (;;) {
      // Do not check a queued step until it has a slot: there may be hundreds, and the results would be unused.
      if (isQueued && !life.signal.aborted) {
        begun = clock.monotonic();
        if (!turns.take(step, false)) {
          await clock.sleep(run.pollEvery, life.signal);
          continue;
        }
      }
      const past = journal.pastOf(step.id);
      const verdict = await ask(step, past, life.signal);
      if (verdict.kind === 'done') {
        if (past.uncertain || !past.confirmed) await journal.append({ type: 'step.confirmed', step: step.id });
        emit({ type: 'step.done', ...namesOf(step), alreadyDone: reason === '' && !isUnderWay });
        return true;
      }
      if (life.signal.aborted) return false;
      // After an apply, check immediately and then poll. A `once` step is applied at most once per run.
      const isIdle = !isFresh && !isPaused() && !(step.once && isUnderWay);
      isFresh = false;
      // A step started by an earlier run is still in progress and counts towards the limit.
      const isGoingOn = past.uncertain && verdict.kind === 'blocked';
      if ((verdict.kind === 'todo' || isGoingOn) && !isPaused() && !turns.take(step, isGoingOn)) {
        wait(turns.reason(step), true);
        isQueued = true;
        continue;
      }
      if (isQueued && verdict.kind === 'blocked' && !isGoingOn) turns.giveBack(step);
      isQueued = false;
      if (verdict.kind === 'todo' && step.apply !== undefined && isIdle) {
        if (!mayApply(step, past, verdict)) {
          throw onceUncertain({ title: step.title, step: step.id, reason: verdict.reason });
        }
        const gate = await askGates(step.gates ?? [], verdict.found, life.signal);
        // Start nothing if the run was interrupted while the gates were evaluated.
        if (isPaused()) continue;
        if (gate.kind === 'stop') throw gate.fault;
        if (gate.kind === 'wait') {
          if (!isUnderWay) turns.giveBack(step);
          wait(gate.reason, gate.isPatient);
          if (gate.isPatient) begun = clock.monotonic();
        } else {
          isUnderWay = true;
          const failure = await start(step, verdict, gate, run);
          if (failure === undefined) {
            isFresh = true;
            continue;
          }
          isUnderWay = false;
          if (isPaused()) return false;
          wait(failure);
        }
      } else {
        wait(verdict.reason);
      }
      if (clock.monotonic() - begun >= step.timeout) {
        throw stepTimeout({ title: step.title, after: step.timeout, reason });
      }
      const { endsIn = run.pollEvery } = verdict.kind === 'blocked' ? verdict : {};
      await clock.sleep(endsIn < run.pollEvery ? endsIn : run.pollEvery, life.signal);
    }
  } finally {
    turns.giveBack(step);
    run.pause.removeEventListener('abort', onPause);
    run.stop.removeEventListener('abort', onStop);
  }
}

type Todo = Extract<Verdict, { kind: 'todo' }>;

/**
 * Journals the overrides and the start of the step, then applies it. Returns the error message of a retryable failure.
 */
async function start(
  step: Step,
  { memory, found }: Todo,
  { overridden = [] }: Extract<GateAnswer, { kind: 'pass' }>,
  { journal, emit, stop }: StepRun,
): Promise<string | undefined> {
  const machine = step.machine === undefined ? {} : { machine: step.machine };
  for (const one of overridden) await journal.append({ type: 'check.overridden', ...one, ...machine });
  await journal.append({ type: 'step.started', step: step.id, ...(memory === undefined ? {} : { memory }) });
  emit({ type: 'step.started', ...namesOf(step) });
  return attempt(() => step.apply?.(found, stop));
}

/** A `once` step may start only if it never started, or if `check` proves that its unconfirmed start had no effect. */
function mayApply(step: Step, past: StepPast, verdict: Todo): boolean {
  if (!step.once) return true;
  if (past.confirmed) return false;
  return !past.uncertain || verdict.untouched === true;
}

/** Checks a step. An environment fault counts as blocked; any other fault fails the step. */
async function ask(step: Step, past: StepPast, signal: AbortSignal): Promise<Verdict> {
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
