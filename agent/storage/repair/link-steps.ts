import { blocked, defineStep, done, type Step, todo, type Verdict } from '../../../core/plan/step.ts';
import { type Millis, minutes } from '../../../core/values/millis.ts';
import { standingStill } from './await-whole.ts';
import { hearEnds } from './hear-ends.ts';
import {
  cutLinks,
  describeSides,
  type Ends,
  type LinkPlan,
  planConnect,
  planDiscard,
  planRestart,
} from './plan-links.ts';
import type { RepairDeps } from './repair-deps.ts';
import { repairRefused, splitBrain } from './repair-faults.ts';

export interface Volume {
  readonly resource: string;
  /** The nodes of the volume that are online and can be queried. */
  readonly nodes: readonly string[];
}

type Orders = LinkPlan['orders'];

const patience: Millis = minutes(20);

/**
 * Reconnects all replicas of a volume. With a `victim`, discards the changes that only that node has. Fault
 * `agent/split-brain`.
 */
export function joinCopies(volume: Volume, deps: RepairDeps, victim?: string): Step {
  const { resource, nodes } = volume;
  const title =
    victim === undefined
      ? `Reconnect the replicas of ${resource}`
      : `Discard the diverged data of ${resource} on ${victim}`;
  return linkStep(
    { id: `${victim === undefined ? 'connect' : 'discard'}/${resource}`, title },
    volume,
    deps,
    (ends, wasTried) => {
      const [cut] = cutLinks(ends, nodes);
      if (cut === undefined) return done;
      const connect = planConnect(ends);
      if (connect.orders.length === 0) return blocked(cut);
      if (wasTried) throw splitBrain({ resource, sides: describeSides(ends) });
      return carry(
        resource,
        victim === undefined ? connect : planDiscard(ends, victim),
        describeSides(ends).join('; '),
      );
    },
  );
}

/** Waits for a resync to make progress. After ten minutes without progress, restarts the connection once. */
export function moveResync(volume: Volume, deps: RepairDeps, node: string): Step {
  const { resource, nodes } = volume;
  const isStalled = standingStill(deps.clock);
  let firstKiB: number | undefined;
  const title = `Check the resync of ${resource} to ${node}; restart it if stalled for 10 minutes`;
  return linkStep({ id: `resync/${resource}/${node}`, title }, volume, deps, (ends, wasTried) => {
    const sources = ends.get(node)?.peers.filter(({ isSource }) => isSource) ?? [];
    if (sources.length === 0)
      return ends.get(node)?.isUpToDate ? done : blocked(cutLinks(ends, nodes)[0] ?? 'the replica has no sync source');
    const leftKiB = sources.reduce((sum, { outOfSyncKiB }) => sum + outOfSyncKiB, 0);
    firstKiB ??= leftKiB;
    if (leftKiB !== firstKiB) return done;
    const stands = `resync has not advanced: ${leftKiB} KiB remaining`;
    return isStalled(stands) && !wasTried ? carry(resource, planRestart(ends, node), stands) : blocked(stands);
  });
}

function carry(what: string, { orders, reasons }: LinkPlan, seen: string): Verdict<Orders> {
  if (reasons.length > 0) throw repairRefused({ what, reasons });
  return todo(seen, { found: orders, memory: { seen } });
}

function linkStep(
  head: Pick<Step, 'id' | 'title'>,
  { resource, nodes }: Volume,
  deps: RepairDeps,
  judge: (ends: Ends, wasTried: boolean) => Verdict<Orders>,
): Step {
  // A refused connection looks the same as one that was never retried. The attempt is remembered for this run only, so
  // a later run can try again.
  let wasTried = false;
  return defineStep<Orders>({
    ...head,
    after: [],
    timeout: patience,
    turn: { of: 'links', limit: 4 },
    check: async (_past, signal) => judge((await hearEnds(deps, nodes, signal))(resource), wasTried),
    async apply(orders, signal) {
      for (const { node, link } of orders) {
        const { obstacles } = await deps.agent.link(node, link, signal);
        if (obstacles.length > 0) throw repairRefused({ what: `${resource} on ${node}`, reasons: obstacles });
      }
      wasTried = true;
    },
  });
}
