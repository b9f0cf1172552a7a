import { blocked, done, type Step } from '../../../core/plan/step.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { EtcdCluster } from '../../../rack/access/etcd-cluster.ts';

interface WaitForVotingMemberOptions {
  readonly after: readonly string[];
  readonly queryEtcd: (signal: AbortSignal) => Promise<EtcdCluster>;
  /** Whether the whole etcd cluster must also be healthy. Pass false when a later gate checks that. */
  readonly isLast?: boolean;
}

/**
 * Step that waits until a control plane is a voting etcd member. Talos joins it as a learner and promotes it
 * automatically.
 */
export function waitForVotingMember(
  name: string,
  { after, queryEtcd, isLast = true }: WaitForVotingMemberOptions,
): Step {
  return {
    id: `join-etcd/${name}`,
    title: `Wait for ${name} to become a voting etcd member`,
    machine: name,
    after,
    timeout: minutes(isLast ? 30 : 10),
    async check(_past, signal) {
      const { members, problems } = await queryEtcd(signal);
      const own = members.filter(({ hostname }) => hostname === name);
      if (own.length === 0) return blocked('has not joined yet');
      if (own.every(({ isLearner }) => isLearner)) return blocked('is a learner');
      return problems.length === 0 || !isLast ? done : blocked(problems.join('; '));
    },
  };
}
