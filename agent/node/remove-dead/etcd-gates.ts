import { type Gate, pass, stop, wait } from '../../../core/plan/gate.ts';
import { deadMemberRemovalBlocker, removalBlocker } from '../../../rack/access/etcd-cluster.ts';
import { type LeaveEtcd, quorumAtRisk } from '../../etcd/member/leave-etcd.ts';

const removalCheck =
  (name: string, useEtcd: LeaveEtcd['queryEtcd'], reasonNotTo: typeof removalBlocker, hint = ''): Gate['check'] =>
  async (_found, signal) => {
    const cluster = await useEtcd(signal);
    if (cluster.members.length === 0) return wait(cluster.problems.join('; '));
    const member = cluster.members.find(({ hostname, isResponding }) => hostname === name && !isResponding);
    const reason = member && reasonNotTo(cluster, member.id);
    return reason === undefined ? pass : stop(quorumAtRisk({ name, reason: reason + hint }));
  };

/**
 * Checks that quorum survives powering off the machine. Its etcd may still vote, and be needed, even though its Talos
 * API is unreachable.
 */
export const quorumWithoutMemberGate = (name: string, useEtcd: LeaveEtcd['queryEtcd']): Gate => ({
  id: 'etcd-bears',
  title: 'etcd has quorum without the dead machine',
  isFinal: true,
  check: removalCheck(name, useEtcd, removalBlocker),
});

/**
 * Checks that all other members are healthy. With a second member down the cause is unclear, so only an operator who
 * knows that both are lost may override this gate. The quorum check cannot be overridden.
 */
export const otherMembersHealthyGate = (name: string, useEtcd: LeaveEtcd['queryEtcd']): Gate => ({
  id: 'others-well',
  title: 'All other etcd members are healthy',
  check: removalCheck(
    name,
    useEtcd,
    deadMemberRemovalBlocker,
    ' (if both are permanently lost: rackwright recover --override etcd-members-healthy=REASON)',
  ),
});
