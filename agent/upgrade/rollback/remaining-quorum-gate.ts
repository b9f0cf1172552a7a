import { type Gate, pass, stop, wait } from '../../../core/plan/gate.ts';
import type { EtcdCluster } from '../../../rack/access/etcd-cluster.ts';
import type { DisruptionPolicy } from '../../disruption/gates/disruption-policy.ts';
import { onlyControlPlane, quorumBlocker } from '../../disruption/gates/etcd-quorum-gate.ts';

/**
 * Requires the other control planes to have etcd quorum on their own. Unlike before an upgrade, this machine's member
 * may be unhealthy, which may be the reason for the rollback. `queryOtherMembers` is absent if there are no other control
 * planes.
 */
export const remainingQuorumGate = ({
  name,
  queryOtherMembers,
  outageBecause,
}: Pick<DisruptionPolicy, 'outageBecause'> & {
  readonly name: string;
  readonly queryOtherMembers: ((signal: AbortSignal) => Promise<EtcdCluster>) | undefined;
}): Gate => ({
  id: 'etcd-majority',
  title: 'The other control planes have etcd quorum',
  isFinal: true,
  async check(_found, signal) {
    if (queryOtherMembers === undefined) {
      if (outageBecause === undefined) return stop(onlyControlPlane({ name }));
      const message = `${name} is the only control plane`;
      return { kind: 'pass', overridden: [{ check: 'etcd-majority', says: message, reason: outageBecause }] };
    }
    const cluster = await queryOtherMembers(signal);
    const refusal = quorumBlocker(cluster.members.length === 0 ? cluster : { ...cluster, problems: [] }, name);
    return refusal === undefined ? pass : wait(refusal.reason);
  },
});
