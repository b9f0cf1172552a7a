import type { Clock } from '../../core/ports.ts';
import { type Millis, millis } from '../../core/values/millis.ts';

/** The resolution of deadlines. */
const tick = millis(10);

export interface HasDeadline {
  /** May change at any time. */
  readonly deadline: Millis;
  onDeadline(): void;
}

/** One timer for all transfers. A deadline moves with every packet, so moving it must be free. */
export class DeadlineTimer {
  readonly #clock: Clock;
  readonly #watched = new Set<HasDeadline>();
  #isTicking = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  add(one: HasDeadline): void {
    this.#watched.add(one);
    if (!this.#isTicking) void this.#run();
  }

  remove(one: HasDeadline): void {
    this.#watched.delete(one);
  }

  async #run(): Promise<void> {
    this.#isTicking = true;
    while (this.#watched.size > 0) {
      await this.#clock.sleep(tick);
      const now = this.#clock.monotonic();
      for (const one of this.#watched) if (now >= one.deadline) one.onDeadline();
    }
    this.#isTicking = false;
  }
}
