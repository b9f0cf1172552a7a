import { linstorRequests, type Replica, type StorageReading } from '../../../cluster/index.ts';
import { type Gate, pass, stop } from '../../../core/plan/gate.ts';
import { blocked, defineStep, done, type Plan, todo } from '../../../core/plan/step.ts';
import { minutes, seconds } from '../../../core/values/millis.ts';
import { disconnectDetectionTime } from '../../disruption/volumes/evaluate-node-downtime.ts';
import { drbdResourceProblems, linstorNodeProblems } from '../../disruption/volumes/resource-problems.ts';
import type { RepairDeps } from './repair-deps.ts';
import { repairRefused } from './repair-faults.ts';

export interface PoolRef {
  readonly node: string;
  readonly pool: string;
}

const replicasInPool = ({ replicas }: StorageReading, { node, pool }: PoolRef): readonly Replica[] =>
  replicas.filter((one) => one.node === node && one.volumes.some((volume) => volume.pool === pool));

/**
 * Lists why a pool cannot be removed. Each of its volumes must be healthy without this replica's data, and still
 * connected to it.
 */
export const poolRemovalBlockers = (reading: StorageReading, place: PoolRef): readonly string[] => [
  ...linstorNodeProblems(place.node, reading.nodes),
  ...replicasInPool(reading, place).flatMap((replica) => {
    const others = reading.replicas.filter((one) => one.resource === replica.resource && one !== replica);
    if (!others.some(({ isDiskless, hasDrbd }) => hasDrbd && !isDiskless))
      return [`${replica.resource} has its only replica in this pool`];
    // Flags left by an interrupted removal must not keep the command from waiting for it.
    const [problem] = drbdResourceProblems([...others, { ...replica, isDiskless: true, flags: [] }], reading.nodes);
    return problem === undefined ? [] : [`${replica.resource}: ${problem}`];
  }),
];

/**
 * Deletes the replicas in a pool and removes the pool from LINSTOR. Does not wipe its disks. Fault
 * `agent/repair-refused`.
 */
export function removePoolSteps(place: PoolRef, shown: StorageReading, deps: RepairDeps): Plan {
  const { node, pool } = place;
  const what = `pool ${pool} on ${node}`;
  const isThere = ({ pools }: StorageReading) => pools.some((one) => one.node === node && one.name === pool);
  const reasons = isThere(shown) ? poolRemovalBlockers(shown, place) : ['LINSTOR has no such pool'];
  if (reasons.length > 0) throw repairRefused({ what, reasons });
  const drops = replicasInPool(shown, place).map(({ resource }) =>
    defineStep({
      id: `drop-copy/${node}/${resource}`,
      title: `Delete the replica of ${resource} on ${node}`,
      ...{ machine: node, after: [], timeout: minutes(20), turn: { of: 'drop-copy', limit: 5 } },
      async check(_past, signal) {
        const replica = replicasInPool(await deps.read(signal), place).find((one) => one.resource === resource);
        if (replica === undefined) return done;
        // Before 1.34, LINSTOR refuses a second request. It continues the first one when the satellite reconnects.
        return replica.flags.includes('DISK_REMOVE_REQUESTED')
          ? blocked(`LINSTOR is removing the disk; if that has failed, restart the linstor-satellite pod on ${node}`)
          : todo(`the replica is in ${what}`);
      },
      gates: [otherReplicasHealthyGate(resource, place, deps)],
      apply: (_found, signal) => deps.send(linstorRequests.makeDiskless(resource, node), signal),
    }),
  );
  const forget = defineStep({
    id: `forget-pool/${node}/${pool}`,
    title: `Remove ${what} from LINSTOR`,
    ...{ machine: node, after: drops.map(({ id }) => id), timeout: minutes(20) },
    check: async (_past, signal) => (isThere(await deps.read(signal)) ? todo('the pool is still registered') : done),
    apply: (_found, signal) => deps.send(linstorRequests.deletePool(node, pool), signal),
  });
  return [...drops, forget];
}

const otherReplicasHealthyGate = (resource: string, place: PoolRef, { read, clock }: RepairDeps): Gate => ({
  id: 'whole-elsewhere',
  title: 'The other replicas stay connected and UpToDate for 25 seconds',
  isFinal: true,
  async check(_found, signal) {
    const since = clock.monotonic();
    for (;;) {
      const isLast = clock.monotonic() - since >= disconnectDetectionTime;
      const all = await read(signal);
      const reading = { ...all, replicas: all.replicas.filter((one) => one.resource === resource) };
      const reasons =
        replicasInPool(reading, place).length === 0
          ? ['LINSTOR no longer reports this replica']
          : poolRemovalBlockers(reading, place);
      if (reasons.length > 0) return stop(repairRefused({ what: resource, reasons }));
      if (isLast) return pass;
      await clock.sleep(seconds(5), signal);
    }
  },
});
