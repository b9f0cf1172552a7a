import { type Millis, millis } from '../../core/values/millis.ts';

const parts = 4;

/** Callbacks with the same timeout, in time buckets, newest first. */
interface TimerBuckets {
  readonly parts: Set<() => void>[];
}

/**
 * A coarse timer for the call deadlines of one connection. Few calls reach their deadline, and an unused Node timer
 * would hold its memory until then, so all calls with the same timeout share one timer.
 */
export class SharedTimer {
  readonly #waitingFor = new Map<Millis, TimerBuckets>();

  /** Runs `callback` once after `span` of real time, at most 25% late. The returned function cancels it. */
  schedule(span: Millis, callback: () => void): () => void {
    const part = (this.#waitingFor.get(span) ?? this.#begin(span)).parts[0];
    part?.add(callback);
    return () => part?.delete(callback);
  }

  #begin(span: Millis): TimerBuckets {
    const waiting: TimerBuckets = { parts: [new Set()] };
    this.#waitingFor.set(span, waiting);
    this.#tick(span, waiting);
    return waiting;
  }

  #tick(span: Millis, waiting: TimerBuckets): void {
    const part = millis(Math.max(1, Math.ceil(span / parts)));
    AbortSignal.timeout(part).addEventListener('abort', () => {
      const due = waiting.parts.length > parts ? waiting.parts.pop() : undefined;
      waiting.parts.unshift(new Set());
      if (waiting.parts.every(({ size }) => size === 0)) this.#waitingFor.delete(span);
      else this.#tick(span, waiting);
      for (const callback of due ?? []) callback();
    });
  }
}
