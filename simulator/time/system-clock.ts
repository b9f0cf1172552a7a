import { setTimeout } from 'node:timers/promises';
import type { Clock } from '../../core/ports.ts';
import { millis } from '../../core/values/millis.ts';

/** The longest delay that a Node timer accepts; a longer one would fire at once. */
const maxTimerDelay = 2 ** 31 - 1;

/** The real time from which the simulator's clocks are derived. An aborted `sleep` resolves. */
export const systemClock: Clock = {
  now: () => new Date(),
  monotonic: () => millis(performance.now()),
  sleep: (span, signal) => setTimeout(Math.min(span, maxTimerDelay), undefined, { signal }).catch(() => undefined),
};
