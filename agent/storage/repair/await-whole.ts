import { blocked, done, type Step } from '../../../core/plan/step.ts';
import type { Clock } from '../../../core/ports.ts';
import { minutes } from '../../../core/values/millis.ts';
import { resourceTroubles } from '../../disruption/volumes/resource-troubles.ts';
import type { RepairDeps } from './repair-deps.ts';
import { notMended } from './repair-faults.ts';

/** Gives whether it has been told the same for ten minutes. */
export function standingStill(clock: Pick<Clock, 'monotonic'>): (state: string) => boolean {
  let last = { state: '', since: clock.monotonic() };
  return (state) => {
    if (state !== last.state) last = { state, since: clock.monotonic() };
    return clock.monotonic() - last.since >= minutes(10);
  };
}

/** A volume is as the gate wants it. Waited for as long as it gets on. Fault `agent/storage-not-mended`. */
export function awaitWhole(resource: string, { read, clock }: RepairDeps, after: readonly string[]): Step {
  const isStalled = standingStill(clock);
  return {
    id: `whole/${resource}`,
    title: `All copies of ${resource} are current, as both ends say`,
    after,
    timeout: minutes(3 * 24 * 60),
    async check(_past, signal) {
      const { nodes, replicas } = await read(signal);
      const parts = replicas.filter((one) => one.resource === resource);
      const troubles = parts.length === 0 ? ['LINSTOR says nothing of it'] : resourceTroubles(parts, nodes);
      const [first] = troubles;
      if (first === undefined) return done;
      if (isStalled(troubles.join())) throw notMended({ troubles: [`${resource}: ${first}, for ten minutes now`] });
      return blocked(first);
    },
  };
}
