import type { ExitCode } from '../../../core/fault.ts';
import { type Millis, minutes } from '../../../core/values/millis.ts';
import { noCluster } from '../../../rack/access/cluster-access.ts';
import { type Approval, requestApproval } from '../../../rack/run/approve-plan.ts';
import { machinesToChange } from '../../../rack/run/machines-to-change.ts';
import type { RackOptions, RackPorts } from '../../../rack/run/open-rack.ts';
import { operate } from '../../../rack/run/operate.ts';
import { type RackJob, runOnRack } from '../../../rack/run/run-on-rack.ts';
import { outcomeOf } from '../../../rack/run/run-outcome.ts';
import { noDataDisks } from '../disks/disk-faults.ts';
import { type PlannedDisks, viewDataDisks } from '../disks/view-data-disks.ts';
import { nodeAgentClient } from '../node-agent/node-agent-client.ts';
import { proposeReplicationPaths } from '../paths/propose-replication-paths.ts';
import { proposePoolUpdates } from '../pool-update/propose-pool-updates.ts';
import { proposeVolumeTest } from '../volume-test/propose-volume-test.ts';
import { createPoolStep } from './create-pool.ts';
import { type PoolVerdict } from './evaluate-pool.ts';
import { inspectPoolDisksStep } from './inspect-pool-disks.ts';
import { type MachinePool, machinePools, poolStepId } from './machine-pool.ts';
import { poolDeps } from './pool-deps.ts';
import { disksNotFree } from './pool-faults.ts';

export interface StorageApplyOptions extends RackOptions {
  /** Machine names from the rack file. Empty means all machines with data disks. */
  readonly only: readonly string[];
  readonly approval: Approval;
  readonly answerTimeout: Millis;
  /** Do not add disks to existing pools or remove disks from them. */
  readonly skipsPoolUpdates?: true;
}

/** Creates and updates the storage pools of each machine to match the rack file. Never throws. */
export const runStorageApply = (options: StorageApplyOptions, ports: RackPorts): Promise<ExitCode> =>
  runOnRack(options, ports, storageApply);

/**
 * The storage part of an install: creates pools from empty disks and tests a volume in them. Existing pools stay
 * unchanged, even if the rack file differs.
 */
export const createInitialPools = (options: RackOptions & Pick<StorageApplyOptions, 'approval'>): RackJob =>
  storageApply({ ...options, only: [], answerTimeout: minutes(10), skipsPoolUpdates: true });

export const storageApply = ({ only, approval, answerTimeout, skipsPoolUpdates }: StorageApplyOptions): RackJob =>
  operate({
    servesBoots: 'never',
    async steps({ memory, options }) {
      if (!memory.hasCluster()) throw noCluster({ rack: options.rackFile.spec.name });
      return [];
    },
    async propose(rack) {
      const { emit, rackFile } = rack.options;
      const wanted = machinePools(rackFile.spec, machinesToChange(rack, only));
      if (wanted.length === 0) throw noDataDisks({ rack: rackFile.spec.name });
      const agent = nodeAgentClient(rackFile.spec, rack.cluster.kube, rack.ports.clock);
      const deps = poolDeps(rack, agent);
      const verdicts = new Map<MachinePool, PoolVerdict>();
      const inspections = wanted.map((one) =>
        inspectPoolDisksStep({
          ...{ ...one, inspect: deps.inspect, clock: deps.clock, timeout: answerTimeout },
          wasRequested: rack.journal.pastOf(poolStepId('pool', one)).uncertain,
          report: (verdict) => verdicts.set(one, verdict),
        }),
      );
      const early = outcomeOf(await rack.execute(inspections));
      if (early !== undefined) return { early };

      for (const [{ entry, pool }, verdict] of verdicts)
        if (verdict.kind === 'other') {
          const reason = `Skipping ${entry.name}: LINSTOR has other pools there (${verdict.pools.join(', ')}) and no pool ${pool.name}.`;
          emit({ type: 'plan.doubted', reason });
        }
      const pools = wanted.flatMap((one) => plannedPool(one, verdicts.get(one)));
      const pooled = wanted.filter((one) => verdicts.get(one)?.kind === 'made');
      const changes = await proposePoolUpdates(rack, agent, skipsPoolUpdates ? [] : pooled, answerTimeout);
      if ('early' in changes) return changes;
      const fresh = pools.filter(({ disks }) => disks.length > 0);
      // Paths are set before pools are created, while there is no volume whose path would change.
      const paths = await proposeReplicationPaths(rack, [...new Set([...fresh, ...pooled].map(({ entry }) => entry))]);
      const after = paths.map(({ id }) => id);
      const made = pools.map((one) => ({ ...createPoolStep({ ...deps, ...one, approved: one.disks }), after }));
      const plan = [...paths, ...made, ...changes.steps, ...(await proposeVolumeTest(rack, { fresh, pooled, after }))];
      const view = await viewDataDisks(rack, [...pools, ...changes.planned], plan, {
        check: 'data-disks-free',
        hint: 'This command never wipes disks. Run rackwright storage wipe, or select other disks under storage.',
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
        approve: () => requestApproval(view, [], approval),
        assumed: 'flags' as const,
        plan: () => plan,
        done: `${describeCreatedPools(fresh) || 'the plan was applied'}; workloads that wait for volumes continue automatically`,
        ...(rackFile.spec.platform && rackFile.spec.flux?.source && { next: `rackwright up ${rackFile.file}` }),
      };
    },
  });

const describeCreatedPools = (fresh: readonly MachinePool[]) =>
  [...Map.groupBy(fresh, ({ pool }) => pool.name)]
    .map(([name, all]) => `pool ${name} created on ${all.map(({ entry }) => entry.name).join(', ')}`)
    .join('; ');

/** Empty for a machine that already has this pool or has other pools. */
function plannedPool(wanted: MachinePool, verdict: PoolVerdict | undefined): readonly (MachinePool & PlannedDisks)[] {
  if (verdict?.kind === 'free') return [{ ...wanted, disks: verdict.disks, reasons: [] }];
  return verdict?.kind === 'refused' ? [{ ...wanted, disks: [], reasons: verdict.reasons }] : [];
}
