import type { Clock } from '../../core/ports.ts';
import { type Millis, millis } from '../../core/values/millis.ts';

/** Queues the datagrams received on a socket so that they can be awaited. */
export class Inbox<Datagram> {
  readonly #letters: Datagram[] = [];
  readonly #clock: Clock;
  readonly #signal: AbortSignal;
  #bell: AbortController | undefined;

  /** Waits end when the signal aborts. */
  constructor(clock: Clock, signal: AbortSignal) {
    this.#clock = clock;
    this.#signal = signal;
  }

  put(datagram: Datagram): void {
    this.#letters.push(datagram);
    this.#bell?.abort();
  }

  /** Discards all queued datagrams. */
  clear(): void {
    this.#letters.length = 0;
  }

  /** The next datagram; `undefined` if none arrives within the span. */
  async take(span: Millis): Promise<Datagram | undefined> {
    if (this.#letters.length === 0 && !this.#signal.aborted) {
      this.#bell = new AbortController();
      await this.#clock.sleep(span, AbortSignal.any([this.#signal, this.#bell.signal]));
      this.#bell = undefined;
      // Under load the timer can fire before pending socket data is read. One more turn avoids a false timeout.
      await new Promise((resolve) => setImmediate(resolve));
    }
    return this.#signal.aborted ? undefined : this.#letters.shift();
  }

  /** Collects datagrams until the span ends or one matches `isWanted`, which is then the last. */
  async collect(span: Millis, isWanted: (datagram: Datagram) => boolean): Promise<Datagram[]> {
    const until = this.#clock.monotonic() + span;
    const collected: Datagram[] = [];
    for (let rest = span; rest > 0; rest = millis(until - this.#clock.monotonic())) {
      const datagram = await this.take(rest);
      if (datagram === undefined) break;
      collected.push(datagram);
      if (isWanted(datagram)) break;
    }
    return collected;
  }
}
