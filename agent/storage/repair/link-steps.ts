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
  /** Those of its nodes that can be asked. */
  readonly nodes: readonly string[];
}

type Orders = LinkPlan['orders'];

const patience: Millis = minutes(20);

/** All ends of a volume are connected again; with a `victim`, at the cost of what only that has. Fault `agent/split-brain`. */
export function joinCopies(volume: Volume, deps: RepairDeps, victim?: string): Step {
  const { resource, nodes } = volume;
  const title =
    victim === undefined
      ? `The copies of ${resource} connect again`
      : `What only ${victim} has of ${resource} is discarded`;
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

/** The copy on a node is seen to be filled further. After ten minutes in which it is not, its link is started anew, once. */
export function moveResync(volume: Volume, deps: RepairDeps, node: string): Step {
  const { resource, nodes } = volume;
  const isStalled = standingStill(deps.clock);
  let firstKiB: number | undefined;
  const title = `The resync of ${resource} to ${node} moves, or is started anew after ten minutes`;
  return linkStep({ id: `resync/${resource}/${node}`, title }, volume, deps, (ends, wasTried) => {
    const sources = ends.get(node)?.peers.filter(({ isSource }) => isSource) ?? [];
    if (sources.length === 0)
      return ends.get(node)?.isUpToDate ? done : blocked(cutLinks(ends, nodes)[0] ?? 'nobody fills it');
    const leftKiB = sources.reduce((sum, { outOfSyncKiB }) => sum + outOfSyncKiB, 0);
    firstKiB ??= leftKiB;
    if (leftKiB !== firstKiB) return done;
    const stands = `stands at ${leftKiB} KiB to go`;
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
  // An end that refuses looks like one that was never asked; a later run may well ask again.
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
