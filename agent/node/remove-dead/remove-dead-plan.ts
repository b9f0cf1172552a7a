import type { Plan } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import type { ClusterClaim } from '../../../rack/access/cluster-lock.ts';
import { type BackUpFirst, backUpFirst } from '../../etcd/backup/back-up-first.ts';
import { type LeaveEtcd, leaveEtcd } from '../../etcd/member/leave-etcd.ts';
import { deleteNode } from '../reset/leave-kubernetes.ts';
import { etcdBearsGate, othersWellGate } from './etcd-gates.ts';
import type { Fence } from './fence.ts';
import { noteRemoved } from './note-removed.ts';
import { type ProveSilent, proveSilent, stillSilentGate } from './prove-silent.ts';

export interface RemoveDeadSite {
  readonly entry: MachineSpec;
  readonly silence: Omit<ProveSilent, 'name'>;
  /** Absent when the operator has confirmed that the machine is off. */
  readonly fence?: Fence | undefined;
  readonly backup: Omit<BackUpFirst, 'after'>;
  readonly removed: { readonly isNoted: () => boolean; readonly note: () => Promise<void> };
  readonly etcd: Pick<LeaveEtcd, 'ask' | 'leave'>;
  /** Absent when Kubernetes is unreachable. The Node cannot be deleted then, and the plan omits that step. */
  readonly kube: UseKube | undefined;
  readonly claim: Pick<ClusterClaim, 'step' | 'gate'>;
}

/**
 * Plan that removes an unreachable machine from etcd and Kubernetes without touching its disk. Its etcd member is
 * removed only while all other members are healthy.
 */
export function removeDeadPlan({ entry, silence, fence, backup, removed, etcd, kube, claim }: RemoveDeadSite): Plan {
  const { name } = entry;
  const silent = proveSilent({ ...silence, name });
  const off = fence === undefined ? [] : [{ ...fence.step([silent.id]), gates: [etcdBearsGate(name, etcd.ask)] }];
  const backedUp = backUpFirst({ ...backup, after: [silent, ...off].slice(-1).map(({ id }) => id) });
  const claimed = kube === undefined ? [] : [claim.step];
  const noted = noteRemoved(name, { ...removed, after: [backedUp, ...claimed].map(({ id }) => id) });
  const leave = leaveEtcd({
    ...etcd,
    entry,
    after: [noted.id],
    own: async () => ({ kind: 'unclear', reason: `${name} is unreachable` }),
  });
  const gates = [
    stillSilentGate({ ...silence, name }),
    ...(fence === undefined ? [] : [fence.gate]),
    ...(kube === undefined ? [] : [claim.gate]),
  ];
  const forget = kube === undefined ? [] : [{ ...deleteNode(name, kube, [leave.id]), gates }];
  const left = { ...leave, gates: [othersWellGate(name, etcd.ask), ...gates] };
  return [silent, ...off, backedUp, ...claimed, { ...noted, gates }, left, ...forget];
}
