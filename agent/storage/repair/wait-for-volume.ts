import { blocked, done, type Step } from '../../../core/plan/step.ts';
import type { Clock } from '../../../core/ports.ts';
import { minutes } from '../../../core/values/millis.ts';
import { drbdResourceProblems } from '../../disruption/volumes/resource-problems.ts';
import type { RepairDeps } from './repair-deps.ts';
import { storageNotRepaired } from './repair-faults.ts';

/** Returns a function that is true once it has been given the same state for ten minutes. */
export function stallDetector(clock: Pick<Clock, 'monotonic'>): (state: string) => boolean {
  let last = { state: '', since: clock.monotonic() };
  return (state) => {
    if (state !== last.state) last = { state, since: clock.monotonic() };
    return clock.monotonic() - last.since >= minutes(10);
  };
}

/** Waits until a volume is healthy, for as long as it makes progress. Fault `agent/storage-not-mended`. */
export function waitForHealthyVolume(resource: string, { read, clock }: RepairDeps, after: readonly string[]): Step {
  const isStalled = stallDetector(clock);
  return {
    id: `whole/${resource}`,
    title: `Wait until all replicas of ${resource} are connected and UpToDate`,
    after,
    timeout: minutes(3 * 24 * 60),
    async check(_past, signal) {
      const { nodes, replicas } = await read(signal);
      const parts = replicas.filter((one) => one.resource === resource);
      const problems = parts.length === 0 ? ['LINSTOR reports no replicas'] : drbdResourceProblems(parts, nodes);
      const [first] = problems;
      if (first === undefined) return done;
      if (isStalled(problems.join()))
        throw storageNotRepaired({ troubles: [`${resource}: ${first} (no progress for 10 minutes)`] });
      return blocked(first);
    },
  };
}
