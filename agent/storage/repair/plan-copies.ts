import {
  type LinstorOrder,
  linstorOrders,
  type Replica,
  type StoragePool,
  type StorageReading,
  type WishedCopies,
} from '../../../cluster/index.ts';
import { nodeTroubles, resourceTroubles } from '../../disruption/volumes/resource-troubles.ts';
import { poolTroubles } from '../storage-report.ts';

/** A LINSTOR request that gives a node a diskful replica without losing data. */
export interface CopyOrder {
  readonly resource: string;
  readonly node: string;
  readonly title: string;
  readonly order: LinstorOrder;
}

/** A resource that cannot get all the replicas it lacks. */
export interface UnplacedReplicas {
  readonly resource: string;
  readonly reason: string;
}

/** A pool needs this multiple of a new replica's size in free space. */
const margin = 1.15;

/** Whether DRBD has detached the replica's disk after an I/O error. */
export const isDetached = ({ isDiskless, volumes }: Replica): boolean =>
  !isDiskless && volumes.some(({ diskState }) => diskState === 'Diskless');

/**
 * Plans to reattach detached replicas whose pool is healthy, and to add the missing replicas of healthy volumes in the
 * pools with the most free space. `short` describes the volumes for which no placement was found.
 */
export function planCopies(
  { nodes, pools, replicas }: StorageReading,
  wished: ReadonlyMap<string, WishedCopies>,
): { readonly orders: readonly CopyOrder[]; readonly short: readonly UnplacedReplicas[] } {
  const well = pools.filter((pool) => poolTroubles(pool).length + nodeTroubles(pool.node, nodes).length === 0);
  const orders: CopyOrder[] = replicas
    .filter(
      (copy) => isDetached(copy) && well.some(({ node, name }) => node === copy.node && name === copy.volumes[0]?.pool),
    )
    .map(({ resource, node }) => ({
      resource,
      node,
      title: `Reattach the disk of ${resource} on ${node}`,
      order: linstorOrders.attachCopy(resource, node),
    }));
  const short: UnplacedReplicas[] = [];
  const promised = new Map<StoragePool, number>();
  const freeOf = (pool: StoragePool) => (pool.freeBytes ?? 0) - (promised.get(pool) ?? 0);
  for (const [resource, parts] of Map.groupBy(replicas, (one) => one.resource)) {
    const copies = parts.filter(({ isDiskless }) => !isDiskless);
    const { count = 0, hasRules = false, zones } = wished.get(resource) ?? {};
    const [model] = copies;
    const lacking = count - copies.length;
    if (model?.hasDrbd !== true || lacking <= 0 || resourceTroubles(parts, nodes).length > 0) continue;
    const bytes = model.volumes.reduce((sum, { allocatedBytes = Infinity }) => sum + allocatedBytes, 0);
    const places = well
      .filter(({ name, node }) => name === model.volumes[0]?.pool && copies.every((one) => one.node !== node))
      .filter((pool) => !hasRules && freeOf(pool) >= bytes * margin)
      .toSorted((one, other) => freeOf(other) - freeOf(one))
      .filter((pool, at, all) => isApart(pool, [...copies, ...all.slice(0, at)], zones))
      .slice(0, lacking);
    if (places.length < lacking)
      short.push({
        resource,
        reason: `${resource} has ${copies.length} of ${count} replicas, and ${hasRules ? 'placement rules that only LINSTOR can evaluate' : `too few pools${zones === undefined ? '' : ' in other failure domains'} have enough free space`}`,
      });
    for (const pool of places) {
      const { node, name } = pool;
      promised.set(pool, (promised.get(pool) ?? 0) + bytes);
      const how = parts.some((part) => part.node === node) ? 'fillPart' : 'addCopy';
      orders.push({
        resource,
        node,
        title: `Add a replica of ${resource} on ${node}`,
        order: linstorOrders[how](resource, node, name),
      });
    }
  }
  return { orders, short };
}

/** Whether this pool is in a different failure domain from all `others`. Always true if the volume has no such rule. */
export const isApart = (
  { node }: StoragePool,
  others: readonly Pick<Replica, 'node'>[],
  zones: WishedCopies['zones'],
): boolean =>
  zones === undefined || (zones.has(node) && others.every((other) => zones.get(other.node) !== zones.get(node)));
