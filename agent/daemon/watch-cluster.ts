import type { Emit } from '../../core/event.ts';
import { faultFrom } from '../../core/fault.ts';
import type { Clock } from '../../core/ports.ts';
import type { StatusLine } from '../../core/status-line.ts';
import { type Millis, seconds } from '../../core/values/millis.ts';
import { isTrouble } from '../status/judge-cluster.ts';
import { changeOf, steadyTroubles } from './steady-troubles.ts';

/** A trouble is told after two looks. */
const lookEvery: Millis = seconds(30);

export interface WatchCluster {
  /** Every line of `rackwright status`, and what else is watched. */
  readonly look: () => Promise<readonly StatusLine[]>;
  /** Is given all troubles at each look, and finds out itself what is new to others. */
  readonly tell?: ((troubles: readonly StatusLine[]) => Promise<void>) | undefined;
  readonly emit: Emit;
  readonly clock: Pick<Clock, 'sleep'>;
  readonly signal: AbortSignal;
}

/** Looks at a cluster until the signal aborts, and tells what begins to be wrong and what is well again. Never throws for what others do. */
export async function watchCluster({ look, tell, emit, clock, signal }: WatchCluster): Promise<void> {
  let shown: readonly StatusLine[] = [];
  let before: readonly StatusLine[] | undefined;
  let doubt: string | undefined;
  const isOver = () => signal.aborted;
  while (!isOver()) {
    const now = (await look().catch(unknownStatus)).filter(isNews);
    if (isOver()) return;
    if (before !== undefined) {
      const troubles = steadyTroubles(shown, before, now);
      const { begun = [], over = [] } = changeOf(shown, troubles) ?? {};
      for (const line of begun) emit({ type: 'status.changed', ...line, isOver: false });
      for (const line of over) emit({ type: 'status.changed', ...line, isOver: true });
      shown = troubles;
      const problem = await tell?.(troubles).then(
        () => undefined,
        (thrown: unknown) => faultFrom(thrown).message,
      );
      if (problem !== undefined && problem !== doubt) emit({ type: 'plan.doubted', reason: problem });
      doubt = problem;
    }
    before = now;
    await clock.sleep(lookEvery, signal);
  }
}

/** A certificate with two months left fails no `status`, and its first warning is due all the same. */
const isNews = (line: StatusLine) => isTrouble(line) || line.kind === 'certificate-ends';

/** Nothing is known, which is not well. */
const unknownStatus = (thrown: unknown): readonly StatusLine[] => [
  { severity: 'critical', part: 'journal', kind: 'status-unknown', says: `${faultFrom(thrown).message}.` },
];
