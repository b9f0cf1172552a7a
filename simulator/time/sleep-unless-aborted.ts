import type { Clock } from '../../core/ports.ts';
import type { Millis } from '../../core/values/millis.ts';

/** Sleeps for the span. Returns false if the signal aborted, which means that the machine is going down. */
export async function sleepUnlessAborted(span: Millis, clock: Clock, signal: AbortSignal): Promise<boolean> {
  await clock.sleep(span, signal);
  return !signal.aborted;
}

/** Resolves when the signal is aborted, at once when it already is. */
export function aborted(signal: AbortSignal): Promise<undefined> {
  return new Promise((resolve) => {
    if (signal.aborted) resolve(undefined);
    else signal.addEventListener('abort', () => resolve(undefined), { once: true });
  });
}
