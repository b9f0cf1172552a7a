import { blocked, done, type Plan, type Step } from '../../../core/plan/step.ts';
import type { Millis } from '../../../core/values/millis.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { outcomeOf, type RunOutcome } from '../../../rack/run/run-outcome.ts';
import { diskInspector } from '../disks/inspect-disks.ts';
import type { PlannedDisks } from '../disks/view-data-disks.ts';
import type { NodeAgentClient } from '../node-agent/node-agent-client.ts';
import { type MachinePool, poolStepId } from '../pools/machine-pool.ts';
import { isPoolUpToDate, type KnownPoolChange, type PoolChange, readPoolChange } from './read-pool-change.ts';
import { updatePoolStep } from './update-pool.ts';

interface PoolUpdates {
  /** The disks that are added to pools. */
  readonly planned: readonly PlannedDisks[];
  readonly steps: Plan;
}

/**
 * Plans the steps that make these pools use the disks that the rack file now selects. Without a node agent the pools
 * cannot be inspected and are left unchanged. A pool that cannot be changed gets a failing step, so that it is not
 * reported as done.
 */
export async function proposePoolUpdates(
  rack: OpenRack,
  agent: NodeAgentClient,
  pools: readonly MachinePool[],
  timeout: Millis,
): Promise<PoolUpdates | { readonly early: RunOutcome }> {
  const { spec } = rack.options.rackFile;
  if (spec.nodeAgent === undefined) return { planned: [], steps: [] };
  const deps = { inspect: diskInspector(rack), agent };
  const found = new Map<MachinePool, PoolChange>();
  const inspections = pools.map(
    (of): Step => ({
      id: poolStepId('pool-disks', of),
      title: `Read the disks of pool ${of.pool.name} on ${of.entry.name}`,
      machine: of.entry.name,
      ...{ after: [], timeout, turn: { of: 'pool-disks', limit: 10 } },
      async check(_past, signal) {
        const change = await readPoolChange(of, await deps.inspect(of.entry, signal), deps.agent, signal);
        if (change.kind === 'unclear') return blocked(change.reason);
        found.set(of, change);
        return done;
      },
    }),
  );
  const early = outcomeOf(await rack.execute(inspections));
  if (early !== undefined) return { early };

  const changes = pools.flatMap((of) => {
    const change = found.get(of);
    if (change?.kind === 'refused') return [{ of, approved: noChange, reasons: change.reasons }];
    return change?.kind === 'known' && !isPoolUpToDate(change) ? [{ of, approved: change, reasons: [] }] : [];
  });
  return {
    planned: changes.map(({ of, approved, reasons }) => ({ entry: of.entry, disks: approved.taken, reasons })),
    steps: changes.map(({ of, approved }) => updatePoolStep({ ...deps, of, approved })),
  };
}

const noChange: KnownPoolChange = {
  kind: 'known',
  wanted: [],
  taken: [],
  given: [],
  repairsMirror: false,
  hasIdleDisk: false,
};
