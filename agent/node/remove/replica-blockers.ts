import type { DesiredReplicas, StorageReading } from '../../../cluster/index.ts';
import { plural } from '../../../core/values/plural.ts';
import { resourcesOn } from '../../disruption/volumes/evaluate-node-downtime.ts';
import { drbdResourceProblems, linstorNodeProblems } from '../../disruption/volumes/resource-problems.ts';
import { isInOtherFailureDomain } from '../../storage/repair/plan-replicas.ts';

/** Returns the resources with a diskful replica on the node. Diskless clients and tie-breakers hold no data. */
const diskfulResourcesOn = (reading: StorageReading, name: string) =>
  resourcesOn(reading, name).filter(([, replicas]) =>
    replicas.some(({ node, isDiskless }) => node === name && !isDiskless),
  );

/** Returns one reason for each replica on a running node that cannot be recreated elsewhere. */
export const evacuationBlockers = (
  reading: StorageReading,
  name: string,
  desired: ReadonlyMap<string, DesiredReplicas>,
): readonly string[] =>
  diskfulResourcesOn(reading, name).flatMap(([resource, replicas]) => {
    if (replicas.some(({ hasDrbd }) => !hasDrbd)) return [`${resource} is a local volume and is not replicated`];
    const [problem] = drbdResourceProblems(replicas, reading.nodes);
    if (problem !== undefined) return [`${resource}: ${problem}`];
    const copies = replicas.filter(({ isDiskless }) => !isDiskless);
    const places = reading.pools
      .filter((pool) => pool.problems.length + linstorNodeProblems(pool.node, reading.nodes).length === 0)
      .filter((pool) => copies.some(({ volumes }) => volumes[0]?.pool === pool.name))
      .filter((pool) => copies.every(({ node }) => node !== pool.node));
    if (places.length === 0) return [`${resource} already has a replica on every node with its storage pool`];
    const staying = copies.filter(({ node }) => node !== name);
    return places.some((pool) => isInOtherFailureDomain(pool, staying, desired.get(resource)?.zones))
      ? []
      : [`${resource} already has a replica in every failure domain with a pool for it`];
  });

/** Returns one reason for each replica on a lost node that may still be needed. */
export const nodeLostBlockers = (reading: StorageReading, name: string): readonly string[] =>
  diskfulResourcesOn(reading, name).flatMap(([resource, replicas]) => {
    const left = replicas.filter(({ node }) => node !== name);
    if (left.every(({ isDiskless, hasDrbd }) => isDiskless || !hasDrbd))
      return [`${resource} has its only replica there`];
    // An isolated replica reports UpToDate even if it was disconnected long ago.
    if (left.length * 2 <= replicas.length)
      return [`${resource} has no quorum without it, so the remaining replicas may be outdated`];
    // A tie-breaker has no data, so it cannot tell the remaining replica that it is outdated.
    if (left.every(({ isDiskless, isUnusable }) => isDiskless || isUnusable))
      return [`DRBD will not promote the remaining replicas of ${resource}, which may be outdated`];
    return drbdResourceProblems(left, reading.nodes)
      .slice(0, 1)
      .map((problem) => `${resource}: ${problem}`);
  });

/** Describes what an evacuation is waiting for. Returns `undefined` once nothing is left on the node. */
export function describeEvacuation(reading: StorageReading, name: string): string | undefined {
  const left = resourcesOn(reading, name).map(([resource, replicas]) => {
    const filling = replicas.flatMap(({ node, isDiskless, volumes }) =>
      volumes.flatMap(({ diskState = 'unknown' }) =>
        isDiskless || diskState === 'UpToDate' ? [] : [` (${diskState} on ${node})`],
      ),
    );
    return resource + (filling[0] ?? '');
  });
  return left.length === 0 ? undefined : `${plural(left.length, 'resource')} remaining: ${left.slice(0, 5).join(', ')}`;
}
