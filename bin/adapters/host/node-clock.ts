import type { Clock } from '../../../core/ports.ts';
import { millis } from '../../../core/values/millis.ts';

/** Node's maximum timer delay. A longer one would fire immediately. */
const maxTimerDelay = 2 ** 31 - 1;

/** The system clock. `sleep` keeps the process alive. */
export const nodeClock: Clock = {
  now: () => new Date(),
  monotonic: () => millis(performance.now()),
  sleep: (span, signal) =>
    new Promise((resolve) => {
      if (signal?.aborted) {
        resolve();
        return;
      }
      const wake = () => {
        clearTimeout(timer);
        signal?.removeEventListener('abort', wake);
        resolve();
      };
      const timer = setTimeout(wake, Math.min(span, maxTimerDelay));
      signal?.addEventListener('abort', wake, { once: true });
    }),
};
