import { blocked, done, type Step } from '../../../core/plan/step.ts';
import type { Clock } from '../../../core/ports.ts';
import { minutes } from '../../../core/values/millis.ts';
import { isInWindow, type TimeWindow, timeText } from '../../../core/values/time-window.ts';

export interface WaitForWindow {
  readonly name: string;
  readonly after: readonly string[];
  readonly window: TimeWindow;
  readonly clock: Pick<Clock, 'now'>;
  /** Whether it was told to go down by an earlier run: that is brought to its end at any time. */
  readonly isBegun: () => boolean;
}

/** No machine is begun outside of the window; one that was begun goes on. */
export function waitForWindow({ name, after, window, clock, isBegun }: WaitForWindow): Step {
  const [from, to] = [timeText(window.from), timeText(window.to)];
  return {
    id: `window/${name}`,
    title: `${name} is begun between ${from} and ${to}`,
    machine: name,
    after,
    timeout: minutes(24 * 60),
    check: async () => (isBegun() || isInWindow(window, clock.now()) ? done : blocked(`waits for ${from}`)),
  };
}
