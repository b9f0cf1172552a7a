import { type Millis, millis, seconds } from '../../core/values/millis.ts';

/** At most ten frames a second. */
const shortest = millis(100);
const longest = seconds(2);

/**
 * How long the screen of a run rests after a frame that took so long. Drawing blocks the process that answers boots, for long on a serial
 * line. For keys it may take a tenth of the time; for news a hundredth.
 */
export function framePauses(took: Millis): { readonly beforeKey: Millis; readonly beforeNews: Millis } {
  const times = (factor: number) => millis(Math.min(longest, Math.max(shortest, factor * took)));
  return { beforeKey: times(9), beforeNews: times(99) };
}
