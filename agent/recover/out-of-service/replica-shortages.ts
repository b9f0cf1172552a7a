import type { DesiredReplicas, StorageReading } from '../../../cluster/index.ts';
import { nodeLostBlockers } from '../../node/remove/replica-blockers.ts';
import { planReplicas, type ReplicaChange } from '../../storage/repair/plan-replicas.ts';

/** A volume that has too few UpToDate replicas while a machine is absent. */
export interface ReplicaShortage {
  readonly resource: string;
  /** Empty while the replicas created by an earlier run are still syncing. */
  readonly orders: readonly ReplicaChange[];
  /** Why the volume cannot get all the replicas it lacks. */
  readonly reasons: readonly string[];
}

/** Returns the reading without the node's replicas. */
export const withoutNode = (reading: StorageReading, name: string): StorageReading => ({
  ...reading,
  replicas: reading.replicas.filter(({ node }) => node !== name),
});

/**
 * Finds the volumes that lack a replica while this node is absent. Never replicates from data that may be outdated.
 * Pure.
 */
export function findReplicaShortages(
  reading: StorageReading,
  desired: ReadonlyMap<string, DesiredReplicas>,
  name: string,
): readonly ReplicaShortage[] {
  const lacking = [...Map.groupBy(reading.replicas, ({ resource }) => resource)].flatMap(([resource, replicas]) => {
    const copies = replicas.filter(({ isDiskless }) => !isDiskless);
    const others = copies.filter(({ node }) => node !== name);
    const current = others.filter(({ volumes }) => volumes.every(({ diskState }) => diskState === 'UpToDate'));
    const count = desired.get(resource)?.count ?? 0;
    if (others.length === copies.length || current.length >= count) return [];
    const reasons = others.length >= count ? [] : nodeLostBlockers({ ...reading, replicas }, name);
    return [{ resource, replicas, reasons }];
  });
  const replicas = lacking.flatMap((one) => (one.reasons.length === 0 ? one.replicas : []));
  const { orders, short } = planReplicas(withoutNode({ ...reading, replicas }, name), desired);
  return lacking.map(({ resource, reasons }) => ({
    resource,
    orders: orders.filter((one) => one.resource === resource),
    reasons: [...reasons, ...short.filter((one) => one.resource === resource).map(({ reason }) => reason)],
  }));
}
