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
  /** The disks that pools take. */
  readonly planned: readonly PlannedDisks[];
  readonly steps: Plan;
}

/**
 * What makes these pools lie on the disks that the rack file names now. Without a node agent nobody can tell, and they are
 * left as they are. A pool in whose way something is has a step that fails, so that nobody takes it for done.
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
      title: `The node agent says on which disks the pool ${of.pool.name} of ${of.entry.name} lies`,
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
