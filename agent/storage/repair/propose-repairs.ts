import type { StorageReading, WishedCopies } from '../../../cluster/index.ts';
import { blocked, done, type Plan, type Step, todo } from '../../../core/plan/step.ts';
import { minutes } from '../../../core/values/millis.ts';
import { nodeTroubles, resourceTroubles } from '../../disruption/volumes/resource-troubles.ts';
import { storageReport } from '../storage-report.ts';
import { awaitWhole } from './await-whole.ts';
import { hearEnds } from './hear-ends.ts';
import { joinCopies, moveResync, type Volume } from './link-steps.ts';
import { type CopyOrder, isDetached, planCopies } from './plan-copies.ts';
import { describeSides, type Ends, planConnect, planDiscard } from './plan-links.ts';
import type { RepairDeps } from './repair-deps.ts';
import { repairRefused } from './repair-faults.ts';

export interface Repairs {
  readonly plan: Plan;
  /** Problems that the plan does not repair. */
  readonly left: readonly string[];
}

/** Plans every repair that loses no data. Read-only. Throws the faults of `NodeAgent`. */
export async function proposeRepairs(
  reading: StorageReading,
  wished: ReadonlyMap<string, WishedCopies>,
  deps: RepairDeps,
  signal: AbortSignal,
): Promise<Repairs> {
  const all = Map.groupBy(reading.replicas, ({ resource }) => resource);
  const troubled = [...all]
    .filter(([, parts]) => resourceTroubles(parts, reading.nodes).length > 0)
    .map(([resource]) => volumeOf(reading, resource));
  const endsOf = await hearEnds(
    deps,
    troubled.flatMap(({ nodes }) => nodes),
    signal,
  );
  const { orders, short } = planCopies(reading, wished);
  const mended = new Map<string, Plan>();
  for (const resource of all.keys()) {
    const steps = [
      ...troubled
        .filter((one) => one.resource === resource)
        .flatMap((volume) => linkSteps(volume, endsOf(resource), deps)),
      ...orders.filter((one) => one.resource === resource).map((order) => copyStep(order, deps)),
    ].map((step, at, own) => ({ ...step, after: own.slice(0, at).map(({ id }) => id) }));
    if (steps.length > 0)
      mended.set(resource, [
        ...steps,
        awaitWhole(
          resource,
          deps,
          steps.map(({ id }) => id),
        ),
      ]);
  }
  const left = storageReport(reading)
    .filter(({ kind, name }) => kind !== 'volume' || !mended.has(name))
    .flatMap(({ kind, name, node, troubles }) =>
      troubles.slice(0, 1).map((why) => `${kind} ${name}${kind === 'pool' ? ` on ${node}` : ''}: ${why}`),
    );
  return { plan: [...mended.values()].flat(), left: [...new Set([...left, ...short.map(({ reason }) => reason)])] };
}

/** Plans to resolve a split brain by discarding the changes on `victim`. Read-only. Fault `agent/repair-refused`. */
export async function proposeDiscard(
  reading: StorageReading,
  { resource, victim }: { readonly resource: string; readonly victim: string },
  deps: RepairDeps,
  signal: AbortSignal,
): Promise<Plan> {
  const volume = volumeOf(reading, resource);
  const ends = (await hearEnds(deps, volume.nodes, signal))(resource);
  const { reasons } = planDiscard(ends, victim);
  if (reasons.length > 0) throw repairRefused({ what: resource, reasons });
  const step = joinCopies(volume, deps, victim);
  return [
    { ...step, title: `${step.title} (${describeSides(ends).join('; ')})` },
    awaitWhole(resource, deps, [step.id]),
  ];
}

const volumeOf = ({ nodes, replicas }: StorageReading, resource: string): Volume => ({
  resource,
  nodes: replicas
    .filter((one) => one.resource === resource && nodeTroubles(one.node, nodes).length === 0)
    .map(({ node }) => node),
});

function linkSteps(volume: Volume, ends: Ends, deps: RepairDeps): Plan {
  if (planConnect(ends).orders.length > 0) return [joinCopies(volume, deps)];
  return [...ends]
    .filter(([, { peers }]) => peers.some(({ isSource }) => isSource))
    .map(([node]) => moveResync(volume, deps, node));
}

/** Gives a node a diskful replica. `awaitWhole` waits for the resync. */
export function copyStep({ resource, node, title, order }: CopyOrder, { read, tell }: RepairDeps): Step {
  // Only one attempt, so that a disk that fails again is not reattached in a loop.
  let wasTried = false;
  return {
    ...{ id: `copy/${resource}/${node}`, title, machine: node },
    ...{ after: [], timeout: minutes(10), turn: { of: 'copy', limit: 4 } },
    async check(_past, signal) {
      const part = (await read(signal)).replicas.find((one) => one.resource === resource && one.node === node);
      if (part !== undefined && !part.isDiskless && !isDetached(part)) return done;
      return wasTried
        ? blocked('the replica is still Diskless; if the disk has failed, see docs/runbooks/dead-disk.md')
        : todo('no diskful replica on this node');
    },
    async apply(_found, signal) {
      await tell(order, signal);
      wasTried = true;
    },
  };
}
