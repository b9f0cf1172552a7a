import { createHash } from 'node:crypto';
import type { StampedEvent } from '../../core/event.ts';
import type { Clock, HostClock } from '../../core/ports.ts';
import { type Millis, minutes, seconds } from '../../core/values/millis.ts';
import { parseTimestamp } from '../../core/values/timestamp.ts';
import type { StateStore } from './state-store.ts';

/** A run as other computers see it. */
export interface SharedRun {
  readonly id: string;
  readonly host: string;
  /** See `sourceOf`. */
  readonly source: string;
  /** The process, as `Processes` names it. */
  readonly process?: string | undefined;
  readonly command: string;
  readonly startedAt: string;
  /** Written at least every `heartbeatInterval`. */
  readonly renewedAt: string;
  readonly isFinished: boolean;
  /** It has acquired the cluster lock. */
  readonly hasLock?: boolean;
  /** The number of objects with earlier events; see `chunkName`. */
  readonly chunks: number;
  /** The events after those. */
  readonly events: readonly StampedEvent[];
}

export const heartbeatInterval: Millis = seconds(15);
/** A run without a heartbeat for this long was killed. The margin covers the other computer's clock. */
const staleRunAge: Millis = minutes(5);

export const runName = (id: string): string => `run-${id}`;
export const chunkName = (id: string, index: number): string => `run-${id}-${index}`;

/** Identifies a state directory on a host, whose own runs are in its event log. */
export const sourceOf = (host: Pick<HostClock, 'name'>, stateDirectory: string): string =>
  createHash('sha256').update(`${host.name} ${stateDirectory}`).digest('hex').slice(0, 16);

/** Lists the recent runs of all computers, newest first. */
export const listRuns = async (store: StateStore): Promise<readonly SharedRun[]> =>
  [...(await store.list<SharedRun>('run')).values()].sort((one, other) => (one.startedAt < other.startedAt ? 1 : -1));

/** Selects the runs that are still going on. */
export async function activeRuns(
  runs: readonly SharedRun[],
  { clock, host }: { readonly clock: Pick<Clock, 'now'>; readonly host?: Pick<HostClock, 'processes'> },
): Promise<readonly SharedRun[]> {
  const active: SharedRun[] = [];
  for (const run of runs) {
    const age = clock.now().getTime() - (parseTimestamp(run.renewedAt) ?? 0);
    if (run.isFinished || age >= staleRunAge) continue;
    // A later run has taken its lock over.
    if (run.hasLock && runs.some((later) => later.hasLock && later.startedAt > run.renewedAt)) continue;
    // It missed several heartbeats while another run could reach the cluster.
    if (runs.some((later) => later.isFinished && isLongAfter(later.renewedAt, run.renewedAt))) continue;
    if (run.process === undefined || (await host?.processes?.hasEnded(run.process)) !== true) active.push(run);
  }
  return active;
}

const isLongAfter = (at: string, before: string) =>
  (parseTimestamp(at) ?? 0) - (parseTimestamp(before) ?? 0) > 4 * heartbeatInterval;
