import { type Millis, millis, seconds } from '../../core/values/millis.ts';

/** Maximum time between frames, so that displayed durations stay current. */
export const maxFrameInterval = seconds(1);

/**
 * Delay before the next frame that no key triggered: at most ten per second, and fewer when frames are slow, so that
 * drawing takes a fifteenth of the time.
 */
export const delayAfterFrame = (took: Millis): Millis => millis(Math.min(maxFrameInterval, Math.max(100, 14 * took)));

/**
 * Whether a change gets its own frame. While the user types, updates are drawn with the next key's frame, because an
 * extra frame would delay that key. Data that the page is waiting for is drawn immediately.
 */
export const needsFrame = ({ isAwaited }: { readonly isAwaited: boolean }, sinceKey: Millis): boolean =>
  isAwaited || sinceKey >= maxFrameInterval;
