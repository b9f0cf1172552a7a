import { type Millis, seconds } from '../../core/values/millis.ts';
import type { World } from './world.ts';

export interface Interrupts {
  /** Aborted on the first interrupt: finish in-flight steps and start nothing new. */
  readonly pause: AbortSignal;
  /** Aborted on the second interrupt: stop as soon as it is safe. */
  readonly stop: AbortSignal;
  /** Triggers an interrupt, as Ctrl-C does. */
  readonly leave: () => void;
  forget(): void;
}

/**
 * SIGTERM escalates at this interval, so that the process exits within ten seconds, before a service manager kills it.
 */
const escalationInterval: Millis = seconds(4);

/** Maps interrupts to the plan engine's two abort signals. The third interrupt exits immediately. */
export function handleInterrupts(
  world: Pick<World, 'onInterrupt' | 'exit' | 'clock'>,
  onFirst: () => void,
): Interrupts {
  const pause = new AbortController();
  const stop = new AbortController();
  const left = new AbortController();
  const leave = () => {
    if (!pause.signal.aborted) {
      pause.abort();
      onFirst();
    } else if (!stop.signal.aborted) {
      stop.abort();
    } else {
      world.exit(130);
    }
  };
  const escalate = async () => {
    while (!left.signal.aborted) {
      leave();
      await world.clock.sleep(escalationInterval, left.signal);
    }
  };
  const forget = world.onInterrupt((isSigterm) => (isSigterm ? void escalate() : leave()));
  return {
    pause: pause.signal,
    stop: stop.signal,
    leave,
    forget: () => {
      left.abort();
      forget();
    },
  };
}
