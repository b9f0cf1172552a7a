import type { ExitCode } from '../../../core/fault.ts';
import { type Millis, minutes } from '../../../core/values/millis.ts';
import { noCluster } from '../../../rack/access/cluster-access.ts';
import { type Approval, askApproval } from '../../../rack/run/approve-plan.ts';
import { machinesToChange } from '../../../rack/run/machines-to-change.ts';
import type { RackOptions, RackPorts } from '../../../rack/run/open-rack.ts';
import { operate } from '../../../rack/run/operate.ts';
import { type RackJob, runOnRack } from '../../../rack/run/run-on-rack.ts';
import { outcomeOf } from '../../../rack/run/run-outcome.ts';
import { proposeChanges } from '../arranging/propose-changes.ts';
import { noDataDisks } from '../disks/disk-faults.ts';
import { type PlannedDisks, viewDataDisks } from '../disks/view-data-disks.ts';
import { nodeAgent } from '../node-agent/node-agent.ts';
import { proposePaths } from '../paths/propose-paths.ts';
import { proposeProof } from '../proof/propose-proof.ts';
import { judgeDisks } from './judge-disks.ts';
import { type PoolVerdict } from './judge-pool.ts';
import { type MachinePool, machinePools, stepIdOf } from './machine-pool.ts';
import { makePool } from './make-pool.ts';
import { poolDeps } from './pool-deps.ts';
import { disksNotFree } from './pool-faults.ts';

export interface StorageApplyOptions extends RackOptions {
  /** Names in the rack file; none: all machines that have disks for data. */
  readonly only: readonly string[];
  readonly approval: Approval;
  readonly answerTimeout: Millis;
  /** Pools that are there take no disk, and give none back. */
  readonly leavesPools?: true;
}

/** The pools of each machine, as the rack file names them. Never throws. */
export const runStorageApply = (options: StorageApplyOptions, ports: RackPorts): Promise<ExitCode> =>
  runOnRack(options, ports, storageApply);

/** What an install does of it: pools of empty disks, and a volume in them. A pool that is there stays as it is, whatever the rack file says. */
export const firstPools = (options: RackOptions & Pick<StorageApplyOptions, 'approval'>): RackJob =>
  storageApply({ ...options, only: [], answerTimeout: minutes(10), leavesPools: true });

export const storageApply = ({ only, approval, answerTimeout, leavesPools }: StorageApplyOptions): RackJob =>
  operate({
    async steps({ memory, options }) {
      if (!memory.hasCluster()) throw noCluster({ rack: options.rackFile.spec.name });
      return [];
    },
    async propose(rack) {
      const { emit, rackFile } = rack.options;
      const wanted = machinePools(rackFile.spec, machinesToChange(rack, only));
      if (wanted.length === 0) throw noDataDisks({ rack: rackFile.spec.name });
      const agent = nodeAgent(rackFile.spec, rack.cluster.kube, rack.ports.clock);
      const deps = poolDeps(rack, agent);
      const verdicts = new Map<MachinePool, PoolVerdict>();
      const looks = wanted.map((one) =>
        judgeDisks({
          ...{ ...one, look: deps.look, clock: deps.clock, timeout: answerTimeout },
          wasAsked: rack.journal.pastOf(stepIdOf('pool', one)).uncertain,
          tell: (verdict) => verdicts.set(one, verdict),
        }),
      );
      const early = outcomeOf(await rack.execute(looks));
      if (early !== undefined) return { early };

      for (const [{ entry, pool }, verdict] of verdicts)
        if (verdict.kind === 'other') {
          const reason = `${entry.name} is left as it is: LINSTOR has ${verdict.pools.join(', ')} there, and no ${pool.name}.`;
          emit({ type: 'plan.doubted', reason });
        }
      const pools = wanted.flatMap((one) => plannedPool(one, verdicts.get(one)));
      const pooled = wanted.filter((one) => verdicts.get(one)?.kind === 'made');
      const changes = await proposeChanges(rack, agent, leavesPools ? [] : pooled, answerTimeout);
      if ('early' in changes) return changes;
      const fresh = pools.filter(({ disks }) => disks.length > 0);
      // Before there is a pool there is no volume whose way would change.
      const paths = await proposePaths(rack, [...new Set([...fresh, ...pooled].map(({ entry }) => entry))]);
      const after = paths.map(({ id }) => id);
      const made = pools.map((one) => ({ ...makePool({ ...deps, ...one, approved: one.disks }), after }));
      const plan = [...paths, ...made, ...changes.steps, ...(await proposeProof(rack, { fresh, pooled, after }))];
      const view = await viewDataDisks(rack, [...pools, ...changes.planned], plan, {
        check: 'data-disks-free',
        hint: 'No disk is wiped here: rackwright storage wipe does that, or name other disks under storage.',
      });
      const names = [...new Set(pools.map(({ entry }) => entry.name))];
      return {
        view,
        async ensureReady() {
          if (pools.length === 0 || fresh.length + changes.steps.length > 0) return undefined;
          const of = (name: string) => (names.length === 1 ? '' : `${name}: `);
          const reasons = pools.flatMap((pool) => pool.reasons.map((reason) => of(pool.entry.name) + reason));
          throw disksNotFree({ names, reasons });
        },
        ask: () => askApproval(view, [], approval),
        assumed: 'flags' as const,
        plan: () => plan,
        done: `${renderMade(fresh) || 'what the plan has shown is done'}; what waits for volumes goes on by itself`,
        ...(rackFile.spec.platform && rackFile.spec.flux.source && { next: `rackwright up ${rackFile.file}` }),
      };
    },
  });

const renderMade = (fresh: readonly MachinePool[]) =>
  [...Map.groupBy(fresh, ({ pool }) => pool.name)]
    .map(
      ([name, all]) =>
        `${all.map(({ entry }) => entry.name).join(', ')} ${all.length === 1 ? 'has' : 'have'} the pool ${name}`,
    )
    .join('; ');

/** None for a machine that has this pool, or others. */
function plannedPool(wanted: MachinePool, verdict: PoolVerdict | undefined): readonly (MachinePool & PlannedDisks)[] {
  if (verdict?.kind === 'free') return [{ ...wanted, disks: verdict.disks, reasons: [] }];
  return verdict?.kind === 'refused' ? [{ ...wanted, disks: [], reasons: verdict.reasons }] : [];
}
