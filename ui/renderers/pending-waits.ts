import type { StampedEvent } from '../../core/event.ts';
import type { Clock } from '../../core/ports.ts';
import { type Millis, seconds } from '../../core/values/millis.ts';
import { groupByMachine } from '../run/group-by-machine.ts';
import { stepName } from '../run/step-name.ts';

const interval: Millis = seconds(5);

/**
 * Collects what steps are waiting for and reports it at most every five seconds, with one line for machines that wait
 * for the same thing. A wait that has ended by then, such as a refused connection during a boot, is not reported.
 */
export class PendingWaits {
  readonly #clock: Pick<Clock, 'sleep'>;
  readonly #report: (line: string) => void;
  /** By step id. */
  readonly #pending = new Map<string, { readonly text: string; readonly machine?: string }>();
  readonly #reported = new Map<string, string>();
  #timer: AbortController | undefined;

  constructor(clock: Pick<Clock, 'sleep'>, report: (line: string) => void) {
    this.#clock = clock;
    this.#report = report;
  }

  note(event: StampedEvent): void {
    if (event.type === 'run.interrupted' || event.type === 'run.finished') this.flush();
    if (!('step' in event)) return;
    if (event.type !== 'step.waiting') {
      this.#pending.delete(event.step);
      this.#reported.delete(event.step);
      return;
    }
    const { step, machine, reason } = event;
    this.#pending.set(step, { text: `${stepName(event)}: ${reason}`, ...(machine === undefined ? {} : { machine }) });
    if (this.#timer === undefined) void this.#flushLater();
  }

  /** Reports the pending waits now. */
  flush(): void {
    this.#timer?.abort();
    this.#timer = undefined;
    const changed = [...this.#pending].filter(([step, { text }]) => this.#reported.get(step) !== text);
    this.#pending.clear();
    for (const [step, { text }] of changed) this.#reported.set(step, text);
    for (const line of groupByMachine(changed.map(([, wait]) => wait))) this.#report(line);
  }

  async #flushLater(): Promise<void> {
    this.#timer = new AbortController();
    const { signal } = this.#timer;
    await this.#clock.sleep(interval, signal);
    if (!signal.aborted) this.flush();
  }
}
