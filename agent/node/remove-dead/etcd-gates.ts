import { type Gate, pass, stop, wait } from '../../../core/plan/gate.ts';
import { reasonNotToForget, reasonNotToRemove } from '../../../rack/access/etcd-cluster.ts';
import { type LeaveEtcd, quorumInDanger } from '../../etcd/member/leave-etcd.ts';

const judging =
  (name: string, ask: LeaveEtcd['ask'], reasonNotTo: typeof reasonNotToRemove, hint = ''): Gate['check'] =>
  async (_found, signal) => {
    const cluster = await ask(signal);
    if (cluster.members.length === 0) return wait(cluster.problems.join('; '));
    const member = cluster.members.find(({ hostname, isTold }) => hostname === name && !isTold);
    const reason = member && reasonNotTo(cluster, member.id);
    return reason === undefined ? pass : stop(quorumInDanger({ name, reason: reason + hint }));
  };

/**
 * Checks that quorum survives powering off the machine. Its etcd may still vote, and be needed, even though its Talos
 * API is unreachable.
 */
export const etcdBearsGate = (name: string, ask: LeaveEtcd['ask']): Gate => ({
  id: 'etcd-bears',
  title: 'etcd has quorum without the dead machine',
  isFinal: true,
  check: judging(name, ask, reasonNotToRemove),
});

/**
 * Checks that all other members are healthy. With a second member down the cause is unclear, so only an operator who
 * knows that both are lost may override this gate. The quorum check cannot be overridden.
 */
export const othersWellGate = (name: string, ask: LeaveEtcd['ask']): Gate => ({
  id: 'others-well',
  title: 'All other etcd members are healthy',
  check: judging(
    name,
    ask,
    reasonNotToForget,
    ' (if both are permanently lost: rackwright recover --override others-well=REASON)',
  ),
});
