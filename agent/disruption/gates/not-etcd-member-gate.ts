import { type Gate, pass, wait } from '../../../core/plan/gate.ts';
import type { EtcdCluster } from '../../../rack/access/etcd-cluster.ts';

/** Requires etcd to be healthy without this machine as a member, so that its etcd data can be wiped safely. */
export const notEtcdMemberGate = (name: string, queryEtcd: (signal: AbortSignal) => Promise<EtcdCluster>): Gate => ({
  id: 'no-member',
  title: 'etcd is healthy, and the machine to be wiped is not a member',
  isFinal: true,
  async check(_found, signal) {
    const { members, problems } = await queryEtcd(signal);
    if (members.length === 0 || problems.length > 0) return wait(problems.join('; ') || 'etcd lists no members');
    return members.some(({ hostname }) => hostname === name) ? wait(`${name} is still an etcd member`) : pass;
  },
});
