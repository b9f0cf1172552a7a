import { type Gate, pass, wait } from '../../../core/plan/gate.ts';
import type { EtcdCluster } from '../../../rack/access/etcd-cluster.ts';

/** What a machine has of etcd is nobody's copy any more: a healthy etcd goes on without it. */
export const noMemberGate = (name: string, askEtcd: (signal: AbortSignal) => Promise<EtcdCluster>): Gate => ({
  id: 'no-member',
  title: 'etcd is healthy, and the machine that gives up its data is no member of it',
  isFinal: true,
  async check(_found, signal) {
    const { members, problems } = await askEtcd(signal);
    if (members.length === 0 || problems.length > 0) return wait(problems.join('; ') || 'etcd lists no members');
    return members.some(({ hostname }) => hostname === name) ? wait(`${name} is a member of etcd`) : pass;
  },
});
