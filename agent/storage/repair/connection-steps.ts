import { blocked, defineStep, done, type Step, todo, type Verdict } from '../../../core/plan/step.ts';
import { type Millis, minutes } from '../../../core/values/millis.ts';
import {
  type ConnectionPlan,
  type DrbdStateByNode,
  describeLostConnections,
  describeSides,
  planConnect,
  planDiscard,
  planRestart,
} from './plan-connections.ts';
import { queryDrbdState } from './query-drbd-state.ts';
import type { RepairDeps } from './repair-deps.ts';
import { repairRefused, splitBrain } from './repair-faults.ts';
import { stallDetector } from './wait-for-volume.ts';

export interface Volume {
  readonly resource: string;
  /** The nodes of the volume that are online and can be queried. */
  readonly nodes: readonly string[];
}

type Commands = ConnectionPlan['orders'];

const stepTimeout: Millis = minutes(20);

/**
 * Reconnects all replicas of a volume. With a `victim`, discards the changes that only that node has. Fault
 * `agent/split-brain`.
 */
export function reconnectReplicasStep(volume: Volume, deps: RepairDeps, victim?: string): Step {
  const { resource, nodes } = volume;
  const title =
    victim === undefined
      ? `Reconnect the replicas of ${resource}`
      : `Discard the diverged data of ${resource} on ${victim}`;
  return connectionStep(
    { id: `${victim === undefined ? 'connect' : 'discard'}/${resource}`, title },
    volume,
    deps,
    (ends, wasTried) => {
      const [cut] = describeLostConnections(ends, nodes);
      if (cut === undefined) return done;
      const connect = planConnect(ends);
      if (connect.orders.length === 0) return blocked(cut);
      if (wasTried) throw splitBrain({ resource, sides: describeSides(ends) });
      return todoOrRefuse(
        resource,
        victim === undefined ? connect : planDiscard(ends, victim),
        describeSides(ends).join('; '),
      );
    },
  );
}

/** Waits for a resync to make progress. After ten minutes without progress, restarts the connection once. */
export function restartStalledResyncStep(volume: Volume, deps: RepairDeps, node: string): Step {
  const { resource, nodes } = volume;
  const isStalled = stallDetector(deps.clock);
  let firstKiB: number | undefined;
  const title = `Check the resync of ${resource} to ${node}; restart it if stalled for 10 minutes`;
  return connectionStep({ id: `resync/${resource}/${node}`, title }, volume, deps, (ends, wasTried) => {
    const sources = ends.get(node)?.peers.filter(({ isSource }) => isSource) ?? [];
    if (sources.length === 0)
      return ends.get(node)?.isUpToDate
        ? done
        : blocked(describeLostConnections(ends, nodes)[0] ?? 'the replica has no sync source');
    const leftKiB = sources.reduce((sum, { outOfSyncKiB }) => sum + outOfSyncKiB, 0);
    firstKiB ??= leftKiB;
    if (leftKiB !== firstKiB) return done;
    const progress = `resync has not advanced: ${leftKiB} KiB remaining`;
    return isStalled(progress) && !wasTried
      ? todoOrRefuse(resource, planRestart(ends, node), progress)
      : blocked(progress);
  });
}

function todoOrRefuse(what: string, { orders, reasons }: ConnectionPlan, seen: string): Verdict<Commands> {
  if (reasons.length > 0) throw repairRefused({ what, reasons });
  return todo(seen, { found: orders, memory: { seen } });
}

function connectionStep(
  head: Pick<Step, 'id' | 'title'>,
  { resource, nodes }: Volume,
  deps: RepairDeps,
  evaluate: (ends: DrbdStateByNode, wasTried: boolean) => Verdict<Commands>,
): Step {
  // A refused connection looks the same as one that was never retried. The attempt is remembered for this run only, so
  // a later run can try again.
  let wasTried = false;
  return defineStep<Commands>({
    ...head,
    after: [],
    timeout: stepTimeout,
    turn: { of: 'links', limit: 4 },
    check: async (_past, signal) => evaluate((await queryDrbdState(deps, nodes, signal))(resource), wasTried),
    async apply(orders, signal) {
      for (const { node, link } of orders) {
        const { obstacles } = await deps.agent.link(node, link, signal);
        if (obstacles.length > 0) throw repairRefused({ what: `${resource} on ${node}`, reasons: obstacles });
      }
      wasTried = true;
    },
  });
}
