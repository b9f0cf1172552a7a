import type { Clock } from '../../core/ports.ts';
import { millis } from '../../core/values/millis.ts';

/**
 * Scales a clock: at `speed` 20, twenty simulated seconds pass per real second. Wall-clock time is unchanged, because
 * both sides validate certificates against it.
 */
export function scaledClock(clock: Clock, speed: number): Clock {
  if (!(speed > 0)) throw new RangeError(`a clock cannot run at speed ${speed}`);
  return {
    now: () => clock.now(),
    monotonic: () => millis(clock.monotonic() * speed),
    sleep: (span, signal) => clock.sleep(millis(span / speed), signal),
  };
}
