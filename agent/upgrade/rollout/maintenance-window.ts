import { blocked, done, type Step } from '../../../core/plan/step.ts';
import type { Clock } from '../../../core/ports.ts';
import { minutes } from '../../../core/values/millis.ts';
import { formatTimeOfDay, isInWindow, type TimeWindow, withDaysAndZone } from '../../../core/values/time-window.ts';

export interface MaintenanceWindowOptions {
  readonly name: string;
  readonly after: readonly string[];
  readonly window: TimeWindow;
  readonly clock: Pick<Clock, 'now'>;
  /** Whether an earlier run already asked the machine to go down. Such a machine is finished at any time of day. */
  readonly wasStarted: () => boolean;
}

export const windowStepId = (name: string): string => `window/${name}`;

/** Waits for the maintenance window before a machine starts. A machine that is already in progress continues. */
export function waitForMaintenanceWindow({ name, after, window, clock, wasStarted }: MaintenanceWindowOptions): Step {
  const [from, to] = [formatTimeOfDay(window.from), formatTimeOfDay(window.to)];
  return {
    id: windowStepId(name),
    title: `Wait for the maintenance window (${withDaysAndZone(window, `${from} to ${to}`)}) for ${name}`,
    machine: name,
    after,
    timeout: minutes((window.days === undefined ? 1 : 7) * 24 * 60 + 60),
    check: async () =>
      wasStarted() || isInWindow(window, clock.now())
        ? done
        : blocked(`waiting until ${withDaysAndZone(window, from)}`),
  };
}
