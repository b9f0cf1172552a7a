import { type Millis, millis, seconds } from '../../core/values/millis.ts';

/** Below this, a busy client would be mistaken for packet loss. */
const minTimeout = millis(30);
/** atftp ignores duplicate blocks but resets its 5 s timer on each, so it repeats its ACK only after a longer pause. */
const maxTimeout = seconds(8);
/** Slower backoff than RFC 6298, because firmware gives up after six timeouts of its own. */
const backoffFactor = 1.5;

/**
 * The retransmission timeout of RFC 6298: the smoothed round-trip time plus four times its variation, with backoff.
 * With the usual fixed second of TFTP servers, one lost packet costs as much time as a thousand blocks.
 */
export class RoundTripTimer {
  readonly #first: Millis;
  /** A timeout that the client requested (RFC 2349) is not adapted. */
  readonly #isFixed: boolean;
  #smoothed: number | undefined;
  #variation = 0;
  #timeouts = 0;

  constructor(first: Millis, isFixed: boolean) {
    this.#first = first;
    this.#isFixed = isFixed;
  }

  get wait(): Millis {
    const base =
      this.#isFixed || this.#smoothed === undefined
        ? this.#first
        : Math.max(minTimeout, this.#smoothed + 4 * this.#variation);
    return millis(Math.min(base * backoffFactor ** this.#timeouts, Math.max(maxTimeout, this.#first)));
  }

  /**
   * Records the round trip of a block that was sent only once. Retransmissions give no sample and keep the backoff
   * (Karn's algorithm); otherwise a client that has slowed down would get every block twice.
   */
  onAnswer(roundTrip: number): void {
    this.#timeouts = 0;
    if (this.#smoothed === undefined) {
      this.#smoothed = roundTrip;
      this.#variation = roundTrip / 2;
      return;
    }
    this.#variation += (Math.abs(this.#smoothed - roundTrip) - this.#variation) / 4;
    this.#smoothed += (roundTrip - this.#smoothed) / 8;
  }

  onTimeout(): void {
    this.#timeouts += 1;
  }
}
