import type { ExitCode } from '../../../core/fault.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { noCluster } from '../../../rack/access/cluster-access.ts';
import { ensureMachine } from '../../../rack/machines/matching/ensure-machine.ts';
import { type Approval, requestApproval } from '../../../rack/run/approve-plan.ts';
import type { OpenRack, RackPorts } from '../../../rack/run/open-rack.ts';
import { operate, type Proposal } from '../../../rack/run/operate.ts';
import { type RackJob, runOnRack } from '../../../rack/run/run-on-rack.ts';
import { outcomeOf } from '../../../rack/run/run-outcome.ts';
import { viewPlan } from '../../../rack/run/view-plan.ts';
import { isKubernetesReachable, removalOutcome } from '../../disruption/without-kubernetes.ts';
import type { ResetOptions } from '../reset/run-reset.ts';
import { otherMembersHealthyGate } from './etcd-gates.ts';
import { findFence } from './fence.ts';
import { removalBlocked } from './removal-blocked.ts';
import { removeDeadDeps } from './remove-dead-deps.ts';
import { removeDeadPlan } from './remove-dead-plan.ts';

/**
 * Removes a permanently dead machine from the cluster, after which it can be deleted from the rack file. Never throws.
 */
export const runRemoveDead = (options: ResetOptions, ports: RackPorts): Promise<ExitCode> =>
  runOnRack(options, ports, removeDead);

const removeDead = ({ rackFile, machine: name, approval }: ResetOptions): RackJob =>
  operate({
    async steps(rack) {
      if (!rack.memory.hasCluster()) throw noCluster({ rack: rackFile.spec.name });
      return removeDeadPlan(removeDeadDeps(rack, ensureMachine(rackFile.spec, name), { isKubeReachable: true }));
    },
    propose: (rack) => proposeRemoveDead(rack, ensureMachine(rackFile.spec, name), { approval }),
  });

/**
 * Proposes removing an unreachable machine from etcd and Kubernetes. Unreachability is confirmed before the operator is
 * prompted, and again afterwards.
 */
export async function proposeRemoveDead(
  rack: OpenRack,
  entry: MachineSpec,
  { approval }: { readonly approval: Approval },
): Promise<Proposal<'flags' | 'prompt'>> {
  const { emit, stop, rackFile, gateOverrides } = rack.options;
  const { name } = entry;
  if (!rack.options.readOnly) await rack.bootServer.listen();
  const isKubeReachable = await isKubernetesReachable(rack);
  const fence = await findFence(rack, entry);
  const planNow = () => removeDeadPlan(removeDeadDeps(rack, entry, { isKubeReachable, fence }));
  const plan = planNow();
  const spec = { ...rackFile.spec, machines: [entry] };
  const view = await viewPlan(
    { spec, rack: rack.watch.rack(), disks: new Map(), checks: [], blocked: new Map() },
    plan,
  );
  return {
    view,
    async ensureReady() {
      // Check etcd first: without quorum, Kubernetes is unreachable too.
      const leave = plan.find(({ id }) => id === `leave-etcd/${name}`);
      const leaving = await leave?.check({ uncertain: false, confirmed: false }, stop);
      if (leaving?.kind === 'blocked') throw removalBlocked({ name, why: leaving.reason });
      const othersHealthy = otherMembersHealthyGate(
        name,
        removeDeadDeps(rack, entry, { isKubeReachable }).etcd.queryEtcd,
      );
      const answer = gateOverrides?.has(othersHealthy.id) ? undefined : await othersHealthy.check(undefined, stop);
      if (answer?.kind === 'stop') throw answer.fault;
      // Report a missing --confirm at once. The plan itself confirms unreachability again.
      if (fence === undefined && approval.yes && approval.confirm.length === 0) return undefined;
      return outcomeOf(await rack.execute(plan.filter(({ id }) => id === `silent/${name}`)));
    },
    approve() {
      if (fence !== undefined) return requestApproval(view, [], approval);
      emit({ type: 'plan.doubted', reason: unfencedWarning(name) });
      return requestApproval(view, [name], approval, 'permanently removes');
    },
    assumed: 'flags',
    // A fresh plan confirms unreachability again, because the prompt may have been open for a long time.
    plan: planNow,
    ...removalOutcome(rack, {
      name,
      what: `${name} was removed from the cluster; its disk was not touched, so wipe it before reuse`,
      isKubeReachable,
    }),
  };
}

const unfencedWarning = (name: string) =>
  `Cannot verify that ${name} is powered off and will stay off: make sure of that yourself. If it is still running, its pods run twice and may write to the same volumes.`;
