import { blocked, done, type Step } from '../../../core/plan/step.ts';
import type { Clock } from '../../../core/ports.ts';
import { minutes } from '../../../core/values/millis.ts';
import { formatTimeOfDay, isInWindow, type TimeWindow } from '../../../core/values/time-window.ts';

export interface MaintenanceWindowOptions {
  readonly name: string;
  readonly after: readonly string[];
  readonly window: TimeWindow;
  readonly clock: Pick<Clock, 'now'>;
  /** Whether an earlier run already asked the machine to go down. Such a machine is finished at any time of day. */
  readonly wasStarted: () => boolean;
}

/** Waits for the maintenance window before a machine starts. A machine that is already in progress continues. */
export function waitForMaintenanceWindow({ name, after, window, clock, wasStarted }: MaintenanceWindowOptions): Step {
  const [from, to] = [formatTimeOfDay(window.from), formatTimeOfDay(window.to)];
  return {
    id: `window/${name}`,
    title: `Wait for the maintenance window (${from} to ${to}) for ${name}`,
    machine: name,
    after,
    timeout: minutes(24 * 60),
    check: async () => (wasStarted() || isInWindow(window, clock.now()) ? done : blocked(`waiting until ${from}`)),
  };
}
