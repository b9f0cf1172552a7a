import {
  type DesiredReplicas,
  type LinstorRequest,
  linstorRequests,
  type Replica,
  type StoragePool,
  type StorageReading,
} from '../../../cluster/index.ts';
import { drbdResourceProblems, linstorNodeProblems } from '../../disruption/volumes/resource-problems.ts';
import { poolProblems } from '../storage-report.ts';

/** A LINSTOR request that gives a node a diskful replica without losing data. */
export interface ReplicaChange {
  readonly resource: string;
  readonly node: string;
  readonly title: string;
  readonly order: LinstorRequest;
}

/** A resource that cannot get all the replicas it lacks. */
export interface UnplacedReplicas {
  readonly resource: string;
  readonly reason: string;
}

/** A pool needs this multiple of a new replica's size in free space. */
const freeSpaceFactor = 1.15;

/** Whether DRBD has detached the replica's disk after an I/O error. */
export const isDetached = ({ isDiskless, volumes }: Replica): boolean =>
  !isDiskless && volumes.some(({ diskState }) => diskState === 'Diskless');

/**
 * Plans to reattach detached replicas whose pool is healthy, and to add the missing replicas of healthy volumes in the
 * pools with the most free space. `short` describes the volumes for which no placement was found.
 */
export function planReplicas(
  { nodes, pools, replicas }: StorageReading,
  desired: ReadonlyMap<string, DesiredReplicas>,
): { readonly orders: readonly ReplicaChange[]; readonly short: readonly UnplacedReplicas[] } {
  const healthyPools = pools.filter(
    (pool) => poolProblems(pool).length + linstorNodeProblems(pool.node, nodes).length === 0,
  );
  const changes: ReplicaChange[] = replicas
    .filter(
      (replica) =>
        isDetached(replica) &&
        healthyPools.some(({ node, name }) => node === replica.node && name === replica.volumes[0]?.pool),
    )
    .map(({ resource, node }) => ({
      resource,
      node,
      title: `Reattach the disk of ${resource} on ${node}`,
      order: linstorRequests.reattachReplica(resource, node),
    }));
  const short: UnplacedReplicas[] = [];
  const reservedBytes = new Map<StoragePool, number>();
  const freeOf = (pool: StoragePool) => (pool.freeBytes ?? 0) - (reservedBytes.get(pool) ?? 0);
  for (const [resource, parts] of Map.groupBy(replicas, (one) => one.resource)) {
    const diskful = parts.filter(({ isDiskless }) => !isDiskless);
    const { count = 0, hasRules = false, zones } = desired.get(resource) ?? {};
    const [model] = diskful;
    const missing = count - diskful.length;
    if (model?.hasDrbd !== true || missing <= 0 || drbdResourceProblems(parts, nodes).length > 0) continue;
    const bytes = model.volumes.reduce((sum, { allocatedBytes = Infinity }) => sum + allocatedBytes, 0);
    const places = healthyPools
      .filter(({ name, node }) => name === model.volumes[0]?.pool && diskful.every((one) => one.node !== node))
      .filter((pool) => !hasRules && freeOf(pool) >= bytes * freeSpaceFactor)
      .toSorted((one, other) => freeOf(other) - freeOf(one))
      .filter((pool, at, all) => isInOtherFailureDomain(pool, [...diskful, ...all.slice(0, at)], zones))
      .slice(0, missing);
    if (places.length < missing)
      short.push({
        resource,
        reason: `${resource} has ${diskful.length} of ${count} replicas, and ${hasRules ? 'placement rules that only LINSTOR can evaluate' : `too few pools${zones === undefined ? '' : ' in other failure domains'} have enough free space`}`,
      });
    for (const pool of places) {
      const { node, name } = pool;
      reservedBytes.set(pool, (reservedBytes.get(pool) ?? 0) + bytes);
      const how = parts.some((part) => part.node === node) ? 'fillPart' : 'addCopy';
      changes.push({
        resource,
        node,
        title: `Add a replica of ${resource} on ${node}`,
        order: linstorRequests[how](resource, node, name),
      });
    }
  }
  return { orders: changes, short };
}

/** Whether this pool is in a different failure domain from all `others`. Always true if the volume has no such rule. */
export const isInOtherFailureDomain = (
  { node }: StoragePool,
  others: readonly Pick<Replica, 'node'>[],
  zones: DesiredReplicas['zones'],
): boolean =>
  zones === undefined || (zones.has(node) && others.every((other) => zones.get(other.node) !== zones.get(node)));
