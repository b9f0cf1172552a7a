import type { Emit } from '../../core/event.ts';
import { faultFrom } from '../../core/fault.ts';
import type { Clock } from '../../core/ports.ts';
import type { StatusLine } from '../../core/status-line.ts';
import { type Millis, millis, seconds } from '../../core/values/millis.ts';
import { isProblem } from '../status/evaluate-status.ts';
import { debounceProblems, diffProblems } from './debounce-problems.ts';

/** Poll interval. A problem is reported after two polls. */
const pollInterval: Millis = seconds(30);

export interface WatchCluster {
  /** Returns every line of `rackwright status`, plus anything else that is monitored. */
  readonly poll: () => Promise<readonly StatusLine[]>;
  /** Receives all current problems on each poll, and works out itself which ones it has not delivered yet. */
  readonly notify?: ((problems: readonly StatusLine[]) => Promise<void>) | undefined;
  /** A lower limit for the time between polls, in milliseconds. */
  readonly minInterval?: () => number;
  readonly emit: Emit;
  readonly clock: Pick<Clock, 'sleep'>;
  readonly signal: AbortSignal;
}

/**
 * Polls the cluster until the signal aborts, and reports problems as they start and are resolved. External failures are
 * reported as events, never thrown.
 */
export async function watchCluster({ poll, notify, minInterval, emit, clock, signal }: WatchCluster): Promise<void> {
  let shown: readonly StatusLine[] = [];
  let before: readonly StatusLine[] | undefined;
  let lastWebhookError: string | undefined;
  const isOver = () => signal.aborted;
  while (!isOver()) {
    const now = (await poll().catch(unknownStatus)).filter(isReportable);
    if (isOver()) return;
    if (before !== undefined) {
      const problems = debounceProblems(shown, before, now);
      const { begun = [], over = [] } = diffProblems(shown, problems) ?? {};
      for (const line of begun) emit({ type: 'status.changed', ...line, isOver: false });
      for (const line of over) emit({ type: 'status.changed', ...line, isOver: true });
      shown = problems;
      const problem = await notify?.(problems).then(
        () => undefined,
        (thrown: unknown) => faultFrom(thrown).message,
      );
      if (problem !== undefined && problem !== lastWebhookError) emit({ type: 'plan.doubted', reason: problem });
      lastWebhookError = problem;
    }
    before = now;
    await clock.sleep(millis(Math.max(pollInterval, minInterval?.() ?? 0)), signal);
  }
}

/** Includes the 60-day certificate notice: it does not fail `status`, but the first expiry warning is due then. */
const isReportable = (line: StatusLine) => isProblem(line) || line.kind === 'certificate-ends';

/** A failed poll is itself a critical problem: an unknown status must not pass for healthy. */
const unknownStatus = (thrown: unknown): readonly StatusLine[] => [
  {
    severity: 'critical',
    part: 'journal',
    kind: 'status-unknown',
    isUnknown: true,
    says: `${faultFrom(thrown).message}.`,
  },
];
