import { readDesiredReplicas } from '../../../cluster/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import type { Plan } from '../../../core/plan/step.ts';
import { noCluster } from '../../../rack/access/cluster-access.ts';
import { type Approval, requestApproval } from '../../../rack/run/approve-plan.ts';
import type { OpenRack, RackOptions, RackPorts } from '../../../rack/run/open-rack.ts';
import { runProposal } from '../../../rack/run/operate.ts';
import { type RackJob, runOnRack } from '../../../rack/run/run-on-rack.ts';
import { viewPlan } from '../../../rack/run/view-plan.ts';
import { proposeDiscard, proposeRepairs } from './propose-repairs.ts';
import { removePoolSteps } from './remove-pool.ts';
import { repairDeps } from './repair-deps.ts';
import { storageNotRepaired } from './repair-faults.ts';

export interface StorageRepair {
  readonly approval: Approval;
  /** At most one of `discard` and `giveUp` is set. With either, no other repair runs. */
  readonly discard?: readonly [machine: string, volume: string] | undefined;
  readonly giveUp?: readonly [machine: string, pool: string] | undefined;
}

/**
 * Repairs LINSTOR volumes. Data is discarded only if a flag names it and the operator types the machine's name. Never
 * throws.
 */
export const runStorageRepair = (options: RackOptions & StorageRepair, ports: RackPorts): Promise<ExitCode> =>
  runOnRack(options, ports, storageRepair);

export const storageRepair = ({ approval, discard, giveUp }: StorageRepair): RackJob => ({
  servesBoots: 'never',
  async steps({ memory, options }) {
    if (!memory.hasCluster()) throw noCluster({ rack: options.rackFile.spec.name });
    return [];
  },
  async work(rack) {
    const { stop, emit } = rack.options;
    const deps = repairDeps(rack);
    const reading = await deps.read(stop);
    if (giveUp !== undefined) {
      const [node, pool] = giveUp;
      const plan = removePoolSteps({ node, pool }, reading, deps);
      return offer(rack, approval, {
        plan,
        losing: [node],
        done: `pool ${pool} was removed from ${node}`,
        next: `rackwright storage wipe --machine ${node}`,
      });
    }
    if (discard !== undefined) {
      const [victim, resource] = discard;
      const plan = await proposeDiscard(reading, { resource, victim }, deps, stop);
      return offer(rack, approval, { plan, losing: [victim], done: `all replicas of ${resource} are in sync again` });
    }
    const desired = await rack.cluster.kube((client) => readDesiredReplicas(client, stop));
    const { plan, left } = await proposeRepairs(reading, desired, deps, stop);
    for (const problem of left) emit({ type: 'plan.doubted', reason: `Not repaired by this plan: ${problem}.` });
    const outcome = await offer(rack, approval, {
      plan,
      losing: [],
      done: 'the volumes in the plan are healthy again',
    });
    if (left.length > 0 && (outcome.kind === 'done' || plan.length === 0)) throw storageNotRepaired({ troubles: left });
    return outcome;
  },
});

interface Offer {
  readonly plan: Plan;
  /** The machines on which data is discarded. */
  readonly losing: readonly string[];
  readonly done: string;
  readonly next?: string;
}

async function offer(rack: OpenRack, approval: Approval, { plan, losing, ...end }: Offer) {
  const { spec } = rack.options.rackFile;
  const machines = spec.machines.filter(
    ({ name }) => losing.includes(name) || plan.some(({ machine }) => machine === name),
  );
  const view = await viewPlan(
    { spec: { ...spec, machines }, rack: rack.watch.rack(), disks: new Map(), checks: [], blocked: new Map() },
    plan,
  );
  const confirm = () => requestApproval(view, losing, approval, 'discards volume data on');
  return runProposal(rack, { ...end, view, approve: confirm, assumed: 'flags', plan: () => plan });
}
