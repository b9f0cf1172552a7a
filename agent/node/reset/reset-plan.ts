import type { Gate } from '../../../core/plan/gate.ts';
import { done, type Plan, type Step } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import type { ClusterClaim } from '../../../rack/access/cluster-lock.ts';
import { drainNode } from '../../disruption/drain/drain-node.ts';
import { type BackUpFirst, backUpFirst } from '../../etcd/backup/back-up-first.ts';
import { type LeaveEtcd, leaveEtcd } from '../../etcd/member/leave-etcd.ts';
import { cordonNode, deleteNode } from './leave-kubernetes.ts';
import { type ResetMachine, resetMachine } from './reset-machine.ts';

export interface ResetSite {
  readonly entry: MachineSpec;
  readonly machine: Omit<ResetMachine, 'entry' | 'after'>;
  readonly etcd: Omit<LeaveEtcd, 'entry' | 'after'>;
  /** Absent when Kubernetes does not answer: then nobody can be moved away, and the plan does not say so. */
  readonly kube: UseKube | undefined;
  /** False for a machine in maintenance mode: its pods have ended, and nobody is left there who would say so. */
  readonly isRunning: boolean;
  readonly claim: Pick<ClusterClaim, 'step' | 'gate'>;
  /** Asked before the machine is emptied, before it leaves etcd, and before it is wiped. */
  readonly copies: Gate;
  readonly backup: Omit<BackUpFirst, 'after'>;
}

/**
 * One machine back to maintenance mode: nobody is sent to it any more, its pods go elsewhere, etcd lets it go while there is a
 * majority without it and a backup of what it holds, and only then is its disk wiped. In Talos' own graceful reset a drain that fails is only logged.
 */
export function resetPlan({ entry, machine, etcd, kube, claim, copies, isRunning, backup }: ResetSite): Plan {
  const { name } = entry;
  const claimed = kube === undefined ? [] : [claim.step];
  const gates = kube === undefined ? [] : [copies, claim.gate];
  const away =
    kube === undefined || !isRunning
      ? []
      : [
          { ...cordonNode(entry, kube), after: [claim.step.id], gates: [copies] },
          drainNode(name, kube, [`cordon/${name}`]),
        ];
  const emptied = [...claimed, ...away].map(({ id }) => id).slice(-1);
  const saved = backUpUnlessGone(etcd, { ...backup, after: emptied });
  const before = [saved.id];
  // Whatever its role in the rack file: the machine itself says whether it is a member.
  const leave = { ...leaveEtcd({ ...etcd, entry, after: before }), gates };
  const reset = {
    ...resetMachine({ ...machine, entry, isLinstorAsked: gates.includes(copies), after: [...before, leave.id] }),
    gates,
  };
  return [
    ...claimed,
    ...away,
    saved,
    leave,
    reset,
    ...(kube === undefined ? [] : [deleteNode(name, kube, [reset.id])]),
  ];
}

/** Who is no member takes nothing from etcd, and may be reset while it is gone for good. */
function backUpUnlessGone({ own, ask }: Pick<LeaveEtcd, 'own' | 'ask'>, backup: BackUpFirst): Step {
  const step = backUpFirst(backup);
  return {
    ...step,
    async check(past, signal) {
      const verdict = await step.check(past, signal);
      if (verdict.kind === 'done' || (await own(signal)).kind !== 'none') return verdict;
      return (await ask(signal)).members.length === 0 ? done : verdict;
    },
  };
}
