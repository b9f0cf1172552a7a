import type { Plan } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import type { ClusterLock } from '../../../rack/access/cluster-lock.ts';
import { type BackupStepOptions, backupStep } from '../../etcd/backup/backup-step.ts';
import { type LeaveEtcd, leaveEtcd } from '../../etcd/member/leave-etcd.ts';
import { deleteNode } from '../reset/delete-node.ts';
import { leaveOvn } from '../reset/leave-ovn.ts';
import { type ConfirmUnreachableOptions, confirmUnreachable, stillUnreachableGate } from './confirm-unreachable.ts';
import { otherMembersHealthyGate, quorumWithoutMemberGate } from './etcd-gates.ts';
import type { Fence } from './fence.ts';
import { quarantineMachine } from './quarantine-machine.ts';

export interface RemoveDeadDeps {
  readonly entry: MachineSpec;
  readonly silence: Omit<ConfirmUnreachableOptions, 'name'>;
  /** Absent when the operator has confirmed that the machine is off. */
  readonly fence?: Fence | undefined;
  readonly backup: Omit<BackupStepOptions, 'after'>;
  readonly removed: { readonly isNoted: () => boolean; readonly note: () => Promise<void> };
  readonly etcd: Pick<LeaveEtcd, 'queryEtcd' | 'leave'>;
  /** Absent when Kubernetes is unreachable. The Node cannot be deleted then, and the plan omits that step. */
  readonly kube: UseKube | undefined;
  /** It holds a member of OVN's databases. */
  readonly hasOvn?: boolean;
  readonly claim: Pick<ClusterLock, 'step' | 'gate'>;
}

/**
 * Plan that removes an unreachable machine from etcd and Kubernetes without touching its disk. Its etcd member is
 * removed only while all other members are healthy.
 */
export function removeDeadPlan({
  entry,
  silence,
  fence,
  backup,
  removed,
  etcd,
  kube,
  claim,
  hasOvn,
}: RemoveDeadDeps): Plan {
  const { name } = entry;
  const unreachable = confirmUnreachable({ ...silence, name });
  const off =
    fence === undefined
      ? []
      : [{ ...fence.step([unreachable.id]), gates: [quorumWithoutMemberGate(name, etcd.queryEtcd)] }];
  const backedUp = backupStep({ ...backup, after: [unreachable, ...off].slice(-1).map(({ id }) => id) });
  const claimed = kube === undefined ? [] : [claim.step];
  const quarantined = quarantineMachine(name, { ...removed, after: [backedUp, ...claimed].map(({ id }) => id) });
  const leave = leaveEtcd({
    ...etcd,
    entry,
    after: [quarantined.id],
    own: async () => ({ kind: 'unclear', reason: `${name} is unreachable` }),
  });
  const gates = [
    stillUnreachableGate({ ...silence, name }),
    ...(fence === undefined ? [] : [fence.gate]),
    ...(kube === undefined ? [] : [claim.gate]),
  ];
  const forget = kube === undefined ? [] : [{ ...deleteNode(name, kube, [leave.id]), gates }];
  const ovn =
    kube !== undefined && hasOvn
      ? [
          {
            ...leaveOvn(
              entry,
              kube,
              forget.map(({ id }) => id),
            ),
            gates,
          },
        ]
      : [];
  const left = { ...leave, gates: [otherMembersHealthyGate(name, etcd.queryEtcd), ...gates] };
  return [unreachable, ...off, backedUp, ...claimed, { ...quarantined, gates }, left, ...forget, ...ovn];
}
