import { type Millis, seconds } from '../../core/values/millis.ts';
import { scaleTimeout } from '../../core/values/timeout-scale.ts';
import type { ResponseBudget } from './response-budget.ts';
import type { SharedTimer } from './shared-timer.ts';

export interface CallOptions {
  readonly signal?: AbortSignal;
  /**
   * For a unary call, the time until the response (default 10 s). For a finite stream, the idle timeout (default 30 s).
   * For an endless stream, the time until the first message (default 10 s).
   */
  readonly deadline?: Millis;
  /** Size limit for a finite stream. With it, the deadline applies to the whole stream. */
  readonly budget?: ResponseBudget;
  /** Redacts secrets from error text that may quote the request. */
  readonly redact?: (text: string) => string;
}

/** What the deadline applies to: the response, the whole stream, idle time, or the first message. */
export type DeadlineMode = 'answer' | 'whole' | 'silence' | 'first';

const defaultDeadlines: Readonly<Record<DeadlineMode, Millis>> = {
  answer: seconds(10),
  whole: seconds(30),
  silence: seconds(30),
  first: seconds(10),
};

const minConclusiveDeadline = seconds(5);

/** Cancels a call when the caller aborts, the channel closes or the deadline passes, and records the cause. */
export class CallDeadline {
  readonly #timer: Pick<SharedTimer, 'schedule'>;
  /** The caller's signal and the channel's close signal. */
  readonly #signals: readonly AbortSignal[];
  readonly #mode: DeadlineMode;
  readonly #deadline: Millis;
  #cancel: (() => void) | undefined;
  #disarm: () => void = () => undefined;
  #turns = 0;
  #isWaiting = true;
  #isLate = false;

  constructor(
    { signal, deadline }: CallOptions,
    mode: DeadlineMode,
    { timer, closing }: { readonly timer: Pick<SharedTimer, 'schedule'>; readonly closing: AbortSignal },
  ) {
    this.#timer = timer;
    this.#signals = signal === undefined ? [closing] : [signal, closing];
    this.#mode = mode;
    this.#deadline = scaleTimeout(deadline ?? defaultDeadlines[mode]);
    for (const one of this.#signals) one.addEventListener('abort', this.#onAbort, { once: true });
    this.#arm();
  }

  /** Why the client cancelled the call, or `undefined` if it did not. */
  get ended(): 'signal' | 'deadline' | undefined {
    return this.#signals.some(({ aborted }) => aborted) ? 'signal' : this.#isLate ? 'deadline' : undefined;
  }

  /** Whether the deadline is long enough for a timeout to indicate a dead connection. */
  get isConclusive(): boolean {
    return this.#deadline >= scaleTimeout(minConclusiveDeadline);
  }

  /** Registers the call to cancel, replacing any earlier one. */
  attach(call: { cancel(): void }): void {
    this.#cancel = () => call.cancel();
    if (this.ended !== undefined) call.cancel();
  }

  /** Pauses the idle timeout while the caller handles a message. */
  pauseIdleTimeout(): void {
    this.#turns += 1;
    this.#isWaiting = false;
  }

  /** Resumes the idle timeout, with at least a full deadline. */
  resumeIdleTimeout(): void {
    this.#turns += 1;
    this.#isWaiting = true;
  }

  /** Marks the call as finished, so that nothing is cancelled later. */
  close(): void {
    this.#cancel = undefined;
    this.#disarm();
    for (const one of this.#signals) one.removeEventListener('abort', this.#onAbort);
  }

  readonly #onAbort = () => this.#cancel?.();

  /** Checks for activity once per deadline period, so that messages need no timer of their own. */
  #arm(): void {
    const before = this.#turns;
    // gRPC deadlines use the wall clock, which may jump. A real socket needs a monotonic, real-time timer.
    this.#disarm = this.#timer.schedule(this.#deadline, () => {
      if (this.#mode === 'first' && this.#turns > 0) return;
      if (this.#mode === 'silence' && (this.#turns > before || !this.#isWaiting)) {
        if (this.#cancel !== undefined) this.#arm();
        return;
      }
      this.#isLate = true;
      this.#cancel?.();
    });
  }
}
