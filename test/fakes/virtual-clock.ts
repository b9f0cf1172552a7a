import type { Clock } from '../../core/ports.ts';
import { type Millis, millis } from '../../core/values/millis.ts';

/** A clock that advances only while all tasks sleep: it jumps to the earliest wake-up time and wakes that sleeper. */
export class VirtualClock implements Clock {
  #now = 0;
  readonly #sleepers: { readonly until: number; wake(): void }[] = [];

  now(): Date {
    return new Date(Date.UTC(2026, 0, 1) + this.#now);
  }

  monotonic(): Millis {
    return millis(this.#now);
  }

  sleep(span: Millis, signal?: AbortSignal): Promise<void> {
    if (signal?.aborted) return Promise.resolve();
    return new Promise((resolve) => {
      const stop = () => {
        const at = this.#sleepers.indexOf(sleeper);
        if (at >= 0) this.#sleepers.splice(at, 1);
        resolve();
      };
      const wake = () => {
        signal?.removeEventListener('abort', stop);
        resolve();
      };
      const sleeper = { until: this.#now + span, wake };
      this.#sleepers.push(sleeper);
      signal?.addEventListener('abort', stop);
      setImmediate(() => {
        this.#wakeNext();
      });
    });
  }

  #wakeNext(): void {
    this.#sleepers.sort((a, b) => a.until - b.until);
    const next = this.#sleepers.shift();
    if (next === undefined) return;
    this.#now = Math.max(this.#now, next.until);
    next.wake();
  }
}
