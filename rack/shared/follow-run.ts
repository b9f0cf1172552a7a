import type { StampedEvent } from '../../core/event.ts';
import type { Clock, HostClock } from '../../core/ports.ts';
import { type Millis, millis, seconds } from '../../core/values/millis.ts';
import { activeRuns, chunkName, heartbeatInterval, runName, type SharedRun } from './shared-runs.ts';
import { type StateStore, withoutSharedState } from './state-store.ts';

const pollInterval: Millis = seconds(2);
/** A run whose heartbeat stops for this long, while the API is reachable, was killed. */
const heartbeatTimeout: Millis = millis(4 * heartbeatInterval);

/**
 * Yields the events of another computer's run from its start, until it finishes, its heartbeat stops or the signal
 * aborts. It waits while Kubernetes is down.
 */
export async function* followSharedRun(
  store: StateStore,
  { id }: Pick<SharedRun, 'id'>,
  ports: { readonly clock: Clock; readonly host?: Pick<HostClock, 'processes'> },
  signal: AbortSignal,
): AsyncGenerator<StampedEvent> {
  const { clock } = ports;
  let [chunk, yielded] = [0, 0];
  let heartbeat: { readonly at: string; readonly seenAt: Millis } | undefined;
  let isFirst = true;
  const readNew = async () => {
    const run = await store.get<SharedRun>(runName(id));
    const events: StampedEvent[] = [];
    for (let index = chunk; index < (run?.chunks ?? 0); index += 1)
      events.push(...((await store.get<StampedEvent[]>(chunkName(id, index))) ?? []));
    return { run, events: [...events, ...(run?.events ?? [])] };
  };
  while (!signal.aborted) {
    const read = await readNew().catch(withoutSharedState);
    if (read === undefined) heartbeat = undefined;
    else {
      const { run, events } = read;
      if (run === undefined) return;
      yield* events.slice(yielded);
      [chunk, yielded] = [run.chunks, run.events.length];
      if (run.isFinished || (isFirst && (await activeRuns([run], ports)).length === 0)) return;
      isFirst = false;
      if (heartbeat?.at !== run.renewedAt) heartbeat = { at: run.renewedAt, seenAt: clock.monotonic() };
      if (clock.monotonic() - heartbeat.seenAt >= heartbeatTimeout) return;
    }
    await clock.sleep(pollInterval, signal);
  }
}
