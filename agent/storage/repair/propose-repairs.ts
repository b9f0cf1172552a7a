import type { DesiredReplicas, StorageReading } from '../../../cluster/index.ts';
import { blocked, done, type Plan, type Step, todo } from '../../../core/plan/step.ts';
import { minutes } from '../../../core/values/millis.ts';
import { drbdResourceProblems, linstorNodeProblems } from '../../disruption/volumes/resource-problems.ts';
import { storageReport } from '../storage-report.ts';
import { reconnectReplicasStep, restartStalledResyncStep, type Volume } from './connection-steps.ts';
import { type DrbdStateByNode, describeSides, planConnect, planDiscard } from './plan-connections.ts';
import { isDetached, planReplicas, type ReplicaChange } from './plan-replicas.ts';
import { queryDrbdState } from './query-drbd-state.ts';
import type { RepairDeps } from './repair-deps.ts';
import { repairRefused } from './repair-faults.ts';
import { demoteStep, isStaleInLinstor, restartSatelliteStep } from './satellite-steps.ts';
import { waitForHealthyVolume } from './wait-for-volume.ts';

export interface Repairs {
  readonly plan: Plan;
  /** Problems that the plan does not repair. */
  readonly left: readonly string[];
}

/** Plans every repair that loses no data. Read-only. Throws the faults of `NodeAgentClient`. */
export async function proposeRepairs(
  reading: StorageReading,
  desired: ReadonlyMap<string, DesiredReplicas>,
  deps: RepairDeps,
  signal: AbortSignal,
): Promise<Repairs> {
  const all = Map.groupBy(reading.replicas, ({ resource }) => resource);
  const unhealthy = [...all]
    .filter(([, parts]) => drbdResourceProblems(parts, reading.nodes).length > 0)
    .map(([resource]) => volumeOf(reading, resource));
  const endsOf = await queryDrbdState(
    deps,
    unhealthy.flatMap(({ nodes }) => nodes),
    signal,
  );
  const { orders, short } = planReplicas(reading, desired);
  const stepsByVolume = new Map<string, Plan>();
  for (const [resource, parts] of all) {
    const steps = [
      ...parts.filter(({ isStuckPrimary }) => isStuckPrimary).map((replica) => demoteStep(replica, deps)),
      ...parts
        .filter((replica) => isStaleInLinstor(replica, endsOf(resource).get(replica.node)))
        .map((replica) => restartSatelliteStep(replica, deps)),
      ...unhealthy
        .filter((one) => one.resource === resource)
        .flatMap((volume) => connectionSteps(volume, endsOf(resource), deps)),
      ...orders.filter((one) => one.resource === resource).map((order) => addReplicaStep(order, deps)),
    ].map((step, at, own) => ({ ...step, after: own.slice(0, at).map(({ id }) => id) }));
    if (steps.length > 0)
      stepsByVolume.set(resource, [
        ...steps,
        waitForHealthyVolume(
          resource,
          deps,
          steps.map(({ id }) => id),
        ),
      ]);
  }
  const left = storageReport(reading)
    .filter(({ kind, name }) => kind !== 'volume' || !stepsByVolume.has(name))
    .flatMap(({ kind, name, node, troubles }) =>
      troubles.slice(0, 1).map((why) => `${kind} ${name}${kind === 'pool' ? ` on ${node}` : ''}: ${why}`),
    );
  return {
    plan: [...stepsByVolume.values()].flat(),
    left: [...new Set([...left, ...short.map(({ reason }) => reason)])],
  };
}

/** Plans to resolve a split brain by discarding the changes on `victim`. Read-only. Fault `agent/repair-refused`. */
export async function proposeDiscard(
  reading: StorageReading,
  { resource, victim }: { readonly resource: string; readonly victim: string },
  deps: RepairDeps,
  signal: AbortSignal,
): Promise<Plan> {
  const volume = volumeOf(reading, resource);
  const ends = (await queryDrbdState(deps, volume.nodes, signal))(resource);
  const { reasons } = planDiscard(ends, victim);
  if (reasons.length > 0) throw repairRefused({ what: resource, reasons });
  const step = reconnectReplicasStep(volume, deps, victim);
  return [
    { ...step, title: `${step.title} (${describeSides(ends).join('; ')})` },
    waitForHealthyVolume(resource, deps, [step.id]),
  ];
}

const volumeOf = ({ nodes, replicas }: StorageReading, resource: string): Volume => ({
  resource,
  nodes: replicas
    .filter((one) => one.resource === resource && linstorNodeProblems(one.node, nodes).length === 0)
    .map(({ node }) => node),
});

function connectionSteps(volume: Volume, ends: DrbdStateByNode, deps: RepairDeps): Plan {
  if (planConnect(ends).orders.length > 0) return [reconnectReplicasStep(volume, deps)];
  return [...ends]
    .filter(([, { peers }]) => peers.some(({ isSource }) => isSource))
    .map(([node]) => restartStalledResyncStep(volume, deps, node));
}

/** Gives a node a diskful replica. `waitForHealthyVolume` waits for the resync. */
export function addReplicaStep({ resource, node, title, order }: ReplicaChange, { read, send }: RepairDeps): Step {
  // Only one attempt, so that a disk that fails again is not reattached in a loop.
  let wasTried = false;
  return {
    ...{ id: `copy/${resource}/${node}`, title, machine: node },
    ...{ after: [], timeout: minutes(10), turn: { of: 'copy', limit: 4 } },
    async check(_past, signal) {
      const part = (await read(signal)).replicas.find((one) => one.resource === resource && one.node === node);
      if (part !== undefined && !part.isDiskless && !isDetached(part)) return done;
      // Before 1.34, LINSTOR refuses a second request. It continues the first one when the satellite reconnects.
      if (part?.flags.includes('DISK_ADD_REQUESTED'))
        return blocked(`LINSTOR is adding the disk; if that has failed, restart the linstor-satellite pod on ${node}`);
      return wasTried
        ? blocked('the replica is still Diskless; if the disk has failed, see docs/runbooks/dead-disk.md')
        : todo('no diskful replica on this node');
    },
    async apply(_found, signal) {
      await send(order, signal);
      wasTried = true;
    },
  };
}
