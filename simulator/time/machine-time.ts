import type { Clock } from '../../core/ports.ts';
import type { MachineFault } from '../scenario.ts';
import { pace } from './pace.ts';
import { sleepUnlessAborted } from './sleep-unless-aborted.ts';

type Skew = MachineFault & { readonly kind: 'clock-skew' };

/** A machine's clock and NTP sync state. The hardware clock survives a power cycle. */
export class MachineTime {
  /** The machine's clock, including any skew. */
  readonly clock: Clock;
  /** Whether Talos considers the clock synchronized with NTP. */
  isInSync: boolean;
  /** Number of clock jumps. */
  epoch = 0;
  /** The only reachable NTP server, when the configured ones are down. */
  onlyServer: string | undefined;
  backdatesCertificates = false;
  readonly #truth: Clock;
  readonly #skew: Skew | undefined;
  #aheadMillis: number;
  #boots = 0;

  constructor(truth: Clock, skew: Skew | undefined) {
    this.#truth = truth;
    this.#skew = skew;
    this.#aheadMillis = (skew?.seconds ?? 0) * 1000;
    this.isInSync = skew === undefined || skew.timeServer === 'agrees';
    this.clock = {
      now: () => this.#shifted(this.#aheadMillis),
      monotonic: () => truth.monotonic(),
      sleep: (span, signal) => truth.sleep(span, signal),
    };
  }

  /** The NTP server's time; `undefined` if none is reachable. */
  get serverTime(): Date | undefined {
    const { timeServer } = this.#skew ?? { timeServer: 'agrees' };
    if (timeServer === 'agrees') return this.clock.now();
    return timeServer !== undefined && this.#boots >= timeServer.setsInBoot ? this.#truth.now() : undefined;
  }

  /** Runs time sync for one boot: corrects the clock once an NTP server responds. */
  async keep(onJump: () => Promise<void>, signal: AbortSignal): Promise<void> {
    this.#boots += 1;
    if (this.onlyServer !== undefined) this.isInSync = false;
    if (this.isInSync || this.onlyServer !== undefined || this.serverTime === undefined) return;
    if (!(await sleepUnlessAborted(pace.reachTimeServer, this.#truth, signal))) return;
    this.#aheadMillis = 0;
    this.isInSync = true;
    this.epoch += 1;
    await onJump();
  }

  #shifted(byMillis: number): Date {
    return new Date(this.#truth.now().getTime() + byMillis);
  }
}

/** Waits for time sync. Returns false if the node goes down first. */
export async function waitUntilInSync(
  { clock, time }: { readonly clock: Clock; readonly time: MachineTime },
  signal: AbortSignal,
): Promise<boolean> {
  while (!time.isInSync && (await sleepUnlessAborted(pace.lookAgain, clock, signal)));
  return time.isInSync && !signal.aborted;
}
