import { done, type Step, todo } from '../../../core/plan/step.ts';
import type { Clock } from '../../../core/ports.ts';
import { minutes } from '../../../core/values/millis.ts';
import { parseTimestamp } from '../../../core/values/timestamp.ts';

export interface BackUpFirst {
  readonly after: readonly string[];
  /** When the newest backup was taken, ISO 8601. */
  readonly newest: () => Promise<string | undefined>;
  readonly take: (signal: AbortSignal) => Promise<unknown>;
  readonly clock: Pick<Clock, 'now'>;
}

/** So old a backup may be when something begins that cannot be taken back: it has what a run had that was broken off. */
const freshFor = minutes(15);

/** There is a backup of etcd, read back, from right before what comes after it. */
export function backUpFirst({ after, newest, take, clock }: BackUpFirst): Step {
  // A large one takes longer than it counts as fresh: what was begun in this run is from this run.
  let begun: number | undefined;
  return {
    id: 'backup-etcd',
    title: 'Back up etcd first',
    after,
    // For members that do not answer: while one gives a snapshot, nobody looks at the clock.
    timeout: minutes(10),
    async check() {
      begun ??= clock.now().getTime();
      const at = parseTimestamp((await newest()) ?? '') ?? 0;
      return at >= begun - freshFor ? done : todo('the newest backup is older than a quarter of an hour');
    },
    async apply(_found, signal) {
      await take(signal);
    },
  };
}
