import { blocked, done, type Plan, type Step } from '../../../core/plan/step.ts';
import type { Millis } from '../../../core/values/millis.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { outcomeOf, type RunOutcome } from '../../../rack/run/run-outcome.ts';
import { diskLook } from '../disks/look-at-disks.ts';
import type { PlannedDisks } from '../disks/view-data-disks.ts';
import type { NodeAgent } from '../node-agent/node-agent.ts';
import { type MachinePool, stepIdOf } from '../pools/machine-pool.ts';
import { arrangePool } from './arrange-pool.ts';
import { isSettled, type KnownChange, type PoolChange, readPoolChange } from './read-pool-change.ts';

interface Changes {
  /** The disks that are added to pools. */
  readonly planned: readonly PlannedDisks[];
  readonly steps: Plan;
}

/**
 * Plans the steps that make these pools use the disks that the rack file now selects. Without a node agent the pools
 * cannot be inspected and are left unchanged. A pool that cannot be changed gets a failing step, so that it is not
 * reported as done.
 */
export async function proposeChanges(
  rack: OpenRack,
  agent: NodeAgent,
  pools: readonly MachinePool[],
  timeout: Millis,
): Promise<Changes | { readonly early: RunOutcome }> {
  const { spec } = rack.options.rackFile;
  if (spec.nodeAgent === undefined) return { planned: [], steps: [] };
  const deps = { look: diskLook(rack), agent };
  const found = new Map<MachinePool, PoolChange>();
  const looks = pools.map(
    (of): Step => ({
      id: stepIdOf('pool-disks', of),
      title: `Read the disks of pool ${of.pool.name} on ${of.entry.name}`,
      machine: of.entry.name,
      ...{ after: [], timeout, turn: { of: 'pool-disks', limit: 10 } },
      async check(_past, signal) {
        const change = await readPoolChange(of, await deps.look(of.entry, signal), deps.agent, signal);
        if (change.kind === 'unclear') return blocked(change.reason);
        found.set(of, change);
        return done;
      },
    }),
  );
  const early = outcomeOf(await rack.execute(looks));
  if (early !== undefined) return { early };

  const changes = pools.flatMap((of) => {
    const change = found.get(of);
    if (change?.kind === 'refused') return [{ of, approved: nothing, reasons: change.reasons }];
    return change?.kind === 'known' && !isSettled(change) ? [{ of, approved: change, reasons: [] }] : [];
  });
  return {
    planned: changes.map(({ of, approved, reasons }) => ({ entry: of.entry, disks: approved.taken, reasons })),
    steps: changes.map(({ of, approved }) => arrangePool({ ...deps, of, approved })),
  };
}

const nothing: KnownChange = {
  kind: 'known',
  wanted: [],
  taken: [],
  given: [],
  mendsMirror: false,
  hasIdleDisk: false,
};
