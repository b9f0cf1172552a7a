import type { StorageReading, WishedCopies } from '../../../cluster/index.ts';
import { resourcesOn } from '../../disruption/volumes/judge-going-down.ts';
import { nodeTroubles, resourceTroubles } from '../../disruption/volumes/resource-troubles.ts';
import { isApart } from '../../storage/repair/plan-copies.ts';

/** Resources of which a node has the data. Clients and tie-breakers hold none. */
const copiesOn = (reading: StorageReading, name: string) =>
  resourcesOn(reading, name).filter(([, replicas]) =>
    replicas.some(({ node, isDiskless }) => node === name && !isDiskless),
  );

/** Why the copies on a node that runs cannot all be made anew elsewhere, a sentence each. */
export const reasonsNotToEvacuate = (
  reading: StorageReading,
  name: string,
  wished: ReadonlyMap<string, WishedCopies>,
): readonly string[] =>
  copiesOn(reading, name).flatMap(([resource, replicas]) => {
    if (replicas.some(({ hasDrbd }) => !hasDrbd)) return [`${resource} is a local volume, which nobody copies`];
    const [trouble] = resourceTroubles(replicas, reading.nodes);
    if (trouble !== undefined) return [`${resource}: ${trouble}`];
    const copies = replicas.filter(({ isDiskless }) => !isDiskless);
    const places = reading.pools
      .filter((pool) => pool.problems.length + nodeTroubles(pool.node, reading.nodes).length === 0)
      .filter((pool) => copies.some(({ volumes }) => volumes[0]?.pool === pool.name))
      .filter((pool) => copies.every(({ node }) => node !== pool.node));
    if (places.length === 0) return [`${resource} has a copy on every machine that has its pool`];
    const staying = copies.filter(({ node }) => node !== name);
    return places.some((pool) => isApart(pool, staying, wished.get(resource)?.zones))
      ? []
      : [`${resource} has a copy in every failure domain that has a pool for it`];
  });

/** Why the copies on a node that is gone may still be needed, a sentence each. */
export const reasonsNotToLose = (reading: StorageReading, name: string): readonly string[] =>
  copiesOn(reading, name).flatMap(([resource, replicas]) => {
    const left = replicas.filter(({ node }) => node !== name);
    if (left.every(({ isDiskless, hasDrbd }) => isDiskless || !hasDrbd)) return [`${resource} has its only copy there`];
    // One that is alone calls itself current also when it was cut off long before.
    if (left.length * 2 <= replicas.length)
      return [`${resource} has no majority without it, so nobody knows whether what is left is current`];
    // A tie-breaker has no data by which it could tell the one that is left that it is behind.
    if (left.every(({ isDiskless, isUnusable }) => isDiskless || isUnusable))
      return [`DRBD lets nobody use what is left of ${resource}, which may be behind`];
    return resourceTroubles(left, reading.nodes)
      .slice(0, 1)
      .map((trouble) => `${resource}: ${trouble}`);
  });

/** What an evacuation is waiting for; `undefined` when nothing is left on the node. */
export function describeEvacuation(reading: StorageReading, name: string): string | undefined {
  const left = resourcesOn(reading, name).map(([resource, replicas]) => {
    const filling = replicas.flatMap(({ node, isDiskless, volumes }) =>
      volumes.flatMap(({ diskState = 'unknown' }) =>
        isDiskless || diskState === 'UpToDate' ? [] : [` (${diskState} on ${node})`],
      ),
    );
    return resource + (filling[0] ?? '');
  });
  return left.length === 0 ? undefined : `${left.length} still on it: ${left.slice(0, 5).join(', ')}`;
}
