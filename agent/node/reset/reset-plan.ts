import type { Gate } from '../../../core/plan/gate.ts';
import { done, type Plan, type Step } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import type { ClusterLock } from '../../../rack/access/cluster-lock.ts';
import { drainNode } from '../../disruption/drain/drain-node.ts';
import { type BackupStepOptions, backupStep } from '../../etcd/backup/backup-step.ts';
import { type LeaveEtcd, leaveEtcd } from '../../etcd/member/leave-etcd.ts';
import { cordonNode, deleteNode } from './leave-kubernetes.ts';
import { type ResetMachine, resetMachine } from './reset-machine.ts';

export interface ResetDeps {
  readonly entry: MachineSpec;
  readonly machine: Omit<ResetMachine, 'entry' | 'after'>;
  readonly etcd: Omit<LeaveEtcd, 'entry' | 'after'>;
  /** Absent when Kubernetes is unreachable. The node cannot be drained then, and the plan omits those steps. */
  readonly kube: UseKube | undefined;
  /** False for a machine in maintenance mode: its pods are gone, but no kubelet is left to report that. */
  readonly isRunning: boolean;
  readonly claim: Pick<ClusterLock, 'step' | 'gate'>;
  /** Evaluated before the cordon, before the etcd removal and before the wipe. */
  readonly copies: Gate;
  readonly backup: Omit<BackupStepOptions, 'after'>;
}

/**
 * Plan that returns one machine to maintenance mode: cordon, drain, back up etcd, leave etcd if quorum holds without
 * it, and only then wipe the disk. Talos' own graceful reset is not used because it only logs a failed drain.
 */
export function resetPlan({ entry, machine, etcd, kube, claim, copies, isRunning, backup }: ResetDeps): Plan {
  const { name } = entry;
  const claimed = kube === undefined ? [] : [claim.step];
  const gates = kube === undefined ? [] : [copies, claim.gate];
  const drainSteps =
    kube === undefined || !isRunning
      ? []
      : [
          { ...cordonNode(entry, kube), after: [claim.step.id], gates: [copies] },
          drainNode(name, kube, [`cordon/${name}`]),
        ];
  const drained = [...claimed, ...drainSteps].map(({ id }) => id).slice(-1);
  const saved = backupUnlessEtcdLost(etcd, { ...backup, after: drained });
  const before = [saved.id];
  // Runs for every role: the machine itself reports whether it is a member.
  const leave = { ...leaveEtcd({ ...etcd, entry, after: before }), gates };
  const reset = {
    ...resetMachine({ ...machine, entry, isLinstorGated: gates.includes(copies), after: [...before, leave.id] }),
    gates,
  };
  return [
    ...claimed,
    ...drainSteps,
    saved,
    leave,
    reset,
    ...(kube === undefined ? [] : [deleteNode(name, kube, [reset.id])]),
  ];
}

/**
 * The backup step, skipped for a non-member when etcd is unreachable. Such a reset takes nothing from etcd, and must be
 * possible after etcd is lost.
 */
function backupUnlessEtcdLost({ own, ask }: Pick<LeaveEtcd, 'own' | 'ask'>, backup: BackupStepOptions): Step {
  const step = backupStep(backup);
  return {
    ...step,
    async check(past, signal) {
      const verdict = await step.check(past, signal);
      if (verdict.kind === 'done' || (await own(signal)).kind !== 'none') return verdict;
      return (await ask(signal)).members.length === 0 ? done : verdict;
    },
  };
}
