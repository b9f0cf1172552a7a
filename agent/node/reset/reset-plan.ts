import { type Gate, pass, wait } from '../../../core/plan/gate.ts';
import { inSequence } from '../../../core/plan/in-sequence.ts';
import { done, type Plan, type Step } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import type { ClusterLock } from '../../../rack/access/cluster-lock.ts';
import { type TakeDownDeps, takeNodeDown } from '../../disruption/take-node-down.ts';
import { type BackupStepOptions, backupStep } from '../../etcd/backup/backup-step.ts';
import { type LeaveEtcd, leaveEtcd } from '../../etcd/member/leave-etcd.ts';
import { deleteNode } from './delete-node.ts';
import { leaveOvn, ovnQuorumGate } from './leave-ovn.ts';
import { type ResetMachine, resetMachine } from './reset-machine.ts';

export interface ResetDeps extends Pick<TakeDownDeps, 'spec' | 'journal'> {
  readonly entry: MachineSpec;
  readonly machine: Omit<ResetMachine, 'entry' | 'after'>;
  readonly etcd: Omit<LeaveEtcd, 'entry' | 'after'>;
  /** Absent when Kubernetes is unreachable. The node cannot be drained then, and the plan omits those steps. */
  readonly kube: UseKube | undefined;
  /** False for a machine in maintenance mode: its pods are gone, but no kubelet is left to report that. */
  readonly isRunning: boolean;
  /** It holds a member of OVN's databases. */
  readonly hasOvn?: boolean;
  readonly claim: Pick<ClusterLock, 'step' | 'gate'>;
  /** Evaluated before the cordon, before the etcd removal and before the wipe. */
  readonly copies: Gate;
  readonly backup: Omit<BackupStepOptions, 'after'>;
}

/**
 * Plan that returns one machine to maintenance mode: cordon, drain, back up etcd, leave etcd if quorum holds without
 * it, and only then wipe the disk. Talos' own graceful reset is not used because it only logs a failed drain.
 */
export function resetPlan(deps: ResetDeps): Plan {
  const { entry, machine, etcd, kube, claim, copies, isRunning, backup, spec, journal } = deps;
  const gates = kube === undefined ? [] : [copies, claim.gate];
  const ovn = kube !== undefined && deps.hasOvn ? ovnRemoval(entry, kube, gates) : { first: [], last: [] };
  const steps = [
    backupUnlessEtcdLost(etcd, { ...backup, after: [] }),
    ...ovn.first,
    // Runs for every role: the machine itself reports whether it is a member.
    { ...leaveEtcd({ ...etcd, entry, after: [] }), gates },
    { ...resetMachine({ ...machine, entry, isLinstorGated: gates.includes(copies), after: [] }), gates },
  ];
  if (kube === undefined) return inSequence(steps);
  const takenDown = isRunning
    ? takeNodeDown(entry, { spec, journal, cluster: { kube } }, { after: [], steps, gates: [copies] })
    : steps;
  return inSequence([claim.step, ...takenDown, deleteNode(entry.name, kube, []), ...ovn.last]);
}

/** The member is removed while it can still vote, and again after the wipe, because its pod can rejoin until then. */
const ovnRemoval = (entry: MachineSpec, kube: UseKube, gates: readonly Gate[]) => ({
  first: [{ ...leaveOvn(entry, kube, []), gates: [ovnQuorumGate(entry, kube), ...gates] }],
  last: [leaveOvn(entry, kube, [], `forget-ovn/${entry.name}`)],
});

/** Evaluates in advance what the etcd removal would refuse, so that such a node is not drained first. */
export const etcdRemovalGate = (etcd: Omit<LeaveEtcd, 'after'>): Gate => ({
  id: 'etcd-removal',
  title: 'etcd keeps quorum without the node',
  isFinal: true,
  async check(_found, signal) {
    const verdict = await leaveEtcd({ ...etcd, after: [] }).check({ uncertain: false, confirmed: false }, signal);
    return verdict.kind === 'blocked' ? wait(verdict.reason) : pass;
  },
});

/**
 * The backup step, skipped for a non-member when etcd is unreachable. Such a reset takes nothing from etcd, and must be
 * possible after etcd is lost.
 */
function backupUnlessEtcdLost(
  { own, queryEtcd }: Pick<LeaveEtcd, 'own' | 'queryEtcd'>,
  backup: BackupStepOptions,
): Step {
  const step = backupStep(backup);
  return {
    ...step,
    async check(past, signal) {
      const verdict = await step.check(past, signal);
      if (verdict.kind === 'done' || (await own(signal)).kind !== 'none') return verdict;
      return (await queryEtcd(signal)).members.length === 0 ? done : verdict;
    },
  };
}
