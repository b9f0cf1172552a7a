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

/** The etcd of a machine whose Talos is silent may still vote, and be needed. */
export const etcdBearsGate = (name: string, ask: LeaveEtcd['ask']): Gate => ({
  id: 'etcd-bears',
  title: 'etcd has a majority without the dead machine',
  isFinal: true,
  check: judging(name, ask, reasonNotToRemove),
});

/** With a second member unwell nobody knows what fails, but an operator who has seen both burn. The majority is not his to give up. */
export const othersWellGate = (name: string, ask: LeaveEtcd['ask']): Gate => ({
  id: 'others-well',
  title: 'All other members of etcd are well',
  check: judging(
    name,
    ask,
    reasonNotToForget,
    ' (if both are gone for good: rackwright recover --override others-well=REASON)',
  ),
});
