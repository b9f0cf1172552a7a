import type { Journal } from '../../../core/journal/journal.ts';
import type { Gate } from '../../../core/plan/gate.ts';
import { inSequence } from '../../../core/plan/in-sequence.ts';
import type { Plan } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { queryEtcdClusterWithout } from '../../../rack/access/etcd-cluster.ts';
import { findEtcdData } from '../../../rack/access/etcd-state.ts';
import { ensureMachine } from '../../../rack/machines/matching/ensure-machine.ts';
import { machineFinder } from '../../../rack/machines/matching/find-machine.ts';
import { forgetSteps } from '../../../rack/memory/forget-steps.ts';
import type { Approval } from '../../../rack/run/approve-plan.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { type Proposal, runProposal } from '../../../rack/run/operate.ts';
import { proposeSteps } from '../../../rack/run/propose-steps.ts';
import type { RunOutcome } from '../../../rack/run/run-outcome.ts';
import { readStage } from '../../../talos/index.ts';
import { uncordonNode } from '../../disruption/cordon.ts';
import type { DisruptionPolicy } from '../../disruption/gates/disruption-policy.ts';
import { notEtcdMemberGate } from '../../disruption/gates/not-etcd-member-gate.ts';
import { shutdownGates } from '../../disruption/gates/shutdown-gates.ts';
import { takeNodeDown } from '../../disruption/take-node-down.ts';
import { withUncordon } from '../../disruption/uncordon-on-exit.ts';
import { checkVolumesAfterReboot } from '../../disruption/volumes/check-volumes-after-reboot.ts';
import { waitHealthy } from '../../disruption/wait-healthy.ts';
import { backupStep } from '../../etcd/backup/backup-step.ts';
import { etcdPartitions } from '../../etcd/member/etcd-partitions.ts';
import { memberDeps } from '../../etcd/member/member-deps.ts';
import { waitForVotingMember } from '../../etcd/member/wait-for-voting-member.ts';
import { bypassVip } from './bypass-vip.ts';
import { isMemberLeaderless } from './is-member-leaderless.ts';
import { rebootMachine, rebootStepId } from './reboot-machine.ts';

export interface RebootPolicy extends Pick<DisruptionPolicy, 'offlineBecause'> {
  readonly approval: Approval;
}

export const rebootedStepId = (name: string) => `rebooted/${name}`;

/**
 * Whether a reboot was requested and the node is not uncordoned yet. Being unreachable does not mean that such a
 * machine is dead.
 */
export function isRebooting(journal: Pick<Journal, 'pastOf'>, name: string): boolean {
  const { uncertain, confirmed } = journal.pastOf(rebootStepId(name));
  return (uncertain || confirmed) && !journal.pastOf(rebootedStepId(name)).confirmed;
}

/** Plan that reboots one node with the same safeguards as an upgrade. */
export function rebootPlan(
  rack: OpenRack,
  entry: MachineSpec,
  {
    wipesEtcdData = false,
    moreGates = [],
  }: { readonly wipesEtcdData?: boolean; readonly moreGates?: readonly Gate[] } = {},
  policy: Partial<DisruptionPolicy> = {},
): Plan {
  const { cluster, claim, watch, options, journal } = rack;
  const { spec } = options.rackFile;
  const { name } = entry;
  const { controlPlanes, backup } = memberDeps(rack);
  const queryEtcd = (signal: AbortSignal) => cluster.etcdCluster(controlPlanes, signal);
  const find = machineFinder({ spec, ...watch });
  const deps = { spec, cluster, claim, queryEtcd, find, journal, clock: rack.ports.clock };
  const queryRemainingMembers = async (signal: AbortSignal) =>
    (await isMemberLeaderless(cluster, entry, signal))
      ? queryEtcdClusterWithout(name, controlPlanes, cluster.talos, signal)
      : queryEtcd(signal);
  const gates = [
    ...shutdownGates(
      entry,
      { ...deps, queryEtcd: queryRemainingMembers },
      { offlineBecause: policy.offlineBecause, outageBecause: policy.outageBecause },
    ),
    ...moreGates,
    ...(wipesEtcdData ? [notEtcdMemberGate(name, queryEtcd)] : []),
  ];
  const reboot = rebootMachine({ entry, find, talos: cluster.talos, gates, wipesEtcdData });
  const isControlPlane = entry.role === 'controlplane';
  return inSequence([
    claim.step,
    ...(isControlPlane ? [backupStep({ ...backup, after: [] })] : []),
    ...takeNodeDown(entry, deps, { after: [], steps: [reboot] }),
    ...(isControlPlane ? [waitForVotingMember(name, { after: [], queryEtcd })] : []),
    waitHealthy(entry, deps, { after: [] }),
    { ...uncordonNode(name, cluster.kube, []), id: rebootedStepId(name) },
    ...checkVolumesAfterReboot(name, { spec, kube: cluster.kube }, []),
  ]);
}

/**
 * Proposes the reboot plan and runs it, or resumes it. If etcd has removed the member, its stale data is wiped, for
 * which the operator has to type the machine's name.
 */
export const runReboot = (
  open: OpenRack,
  name: string,
  { approval, offlineBecause }: RebootPolicy,
): Promise<RunOutcome> =>
  bypassVip(open, name, async (rack) => {
    const { journal, options } = rack;
    const entry = ensureMachine(options.rackFile.spec, name);
    const wipesEtcdData = await hasStaleEtcdData(rack, entry);
    // A completed earlier reboot did not help, so it does not count.
    const isNewReboot = wipesEtcdData || !isRebooting(journal, name);
    const plan = rebootPlan(rack, entry, { wipesEtcdData }, { offlineBecause });
    const losing = wipesEtcdData
      ? { names: [name], does: 'wipes the etcd data (and, if that is on EPHEMERAL, local pod data) on' }
      : undefined;
    const proposal: Proposal<'flags' | 'prompt'> = {
      ...(await proposeSteps(rack, plan, {
        machines: [entry],
        approval,
        losing,
        partitions: await etcdPartitions(rack, wipesEtcdData ? [entry] : []),
        done: `${name} has rebooted and is ${entry.role === 'worker' ? 'healthy' : 'a voting etcd member'}`,
      })),
      async plan(by) {
        if (isNewReboot && !options.readOnly)
          await forgetSteps(journal, [rebootStepId(name), rebootedStepId(name)], `reboot approved by ${by}`);
        return plan;
      },
    };
    return withUncordon(rack, () => runProposal(rack, proposal));
  });

/**
 * Whether the machine has etcd data but is no longer a member; its etcd can never start with that data. The data is
 * checked first, because a joining machine becomes a member before it has any.
 */
async function hasStaleEtcdData(rack: OpenRack, entry: MachineSpec): Promise<boolean> {
  const {
    cluster,
    options: { stop },
  } = rack;
  const data = await cluster
    .talos(entry, async (client) =>
      (await readStage(client, { signal: stop })).stage === 'resetting' ? 'none' : findEtcdData(client, stop),
    )
    .catch(() => undefined);
  if (data !== 'some') return false;
  const { members } = await cluster.etcdCluster(memberDeps(rack).controlPlanes, stop);
  return members.length > 0 && !members.some(({ hostname }) => hostname === entry.name);
}
