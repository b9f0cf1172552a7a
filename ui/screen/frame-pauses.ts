import { type Millis, millis, seconds } from '../../core/values/millis.ts';

/** At most ten frames a second. */
const shortest = millis(100);
const longest = seconds(2);

/**
 * Returns the pauses after a frame of this duration. Drawing blocks the process that serves boots, for a long time on a
 * serial line, so it is limited to 10% of the time for keys and 1% for updates.
 */
export function framePauses(took: Millis): { readonly beforeKey: Millis; readonly beforeUpdate: Millis } {
  const times = (factor: number) => millis(Math.min(longest, Math.max(shortest, factor * took)));
  return { beforeKey: times(9), beforeUpdate: times(99) };
}
