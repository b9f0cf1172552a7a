import type { Clock } from '../../core/ports.ts';
import { type Millis, millis } from '../../core/values/millis.ts';

interface Sleeper {
  readonly until: number;
  readonly wake: () => void;
}

/** A clock that advances only through `stepTo`. Wall-clock time is unchanged, as with a scaled clock. */
export class SteppedClock implements Clock {
  readonly #wall: Pick<Clock, 'now'>;
  readonly #sleepers = new Set<Sleeper>();
  #at = 0;

  constructor(wall: Pick<Clock, 'now'>) {
    this.#wall = wall;
  }

  now(): Date {
    return this.#wall.now();
  }

  monotonic(): Millis {
    return millis(this.#at);
  }

  sleep(span: Millis, signal?: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      if (signal?.aborted) {
        resolve();
        return;
      }
      const wake = () => {
        this.#sleepers.delete(sleeper);
        signal?.removeEventListener('abort', wake);
        resolve();
      };
      const sleeper = { until: this.#at + span, wake };
      this.#sleepers.add(sleeper);
      signal?.addEventListener('abort', wake, { once: true });
    });
  }

  /** Advances to `at` and wakes the sleepers that are due, in deadline order. */
  stepTo(at: Millis): void {
    this.#at = Math.max(this.#at, at);
    const due = [...this.#sleepers].filter(({ until }) => until <= this.#at);
    for (const { wake } of due.sort((one, other) => one.until - other.until)) wake();
  }
}
