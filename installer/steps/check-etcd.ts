import { blocked, done, type Step } from '../../core/plan/step.ts';
import { minutes } from '../../core/values/millis.ts';
import type { EtcdCluster } from '../../rack/access/etcd-cluster.ts';

/**
 * Waits until all members of a new etcd cluster are reachable, agree on the membership, have a leader and raise no
 * alarm.
 */
export function checkEtcd({
  queryEtcd,
  after,
}: {
  queryEtcd: (signal: AbortSignal) => Promise<EtcdCluster>;
  after: readonly string[];
}): Step {
  return {
    id: 'etcd-health',
    title: 'Wait for etcd to be healthy',
    after,
    timeout: minutes(10),
    async check(_past, signal) {
      const { problems } = await queryEtcd(signal);
      return problems.length === 0 ? done : blocked(problems.join('; '));
    },
  };
}
