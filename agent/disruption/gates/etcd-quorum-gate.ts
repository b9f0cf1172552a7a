import { defineFault } from '../../../core/fault.ts';
import { type Gate, pass, stop, wait } from '../../../core/plan/gate.ts';
import { plural } from '../../../core/values/plural.ts';
import type { EtcdCluster } from '../../../rack/access/etcd-cluster.ts';
import type { DisruptionPolicy } from './disruption-policy.ts';

const wouldLoseQuorum = defineFault<{ name: string; reason: string }>('agent/etcd-would-stop', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, reason }) => `${name} cannot be shut down now: ${reason}`,
  state: ({ name }) =>
    `${name} is still running. This cannot be overridden: without etcd quorum the cluster is unavailable.`,
  remedy: () => 'Repair the members named above, or add control planes first (rackwright node add).',
});

export const onlyControlPlane = defineFault<{ name: string }>('agent/only-control-plane', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name }) => `${name} is the only etcd member: the Kubernetes API is unavailable while it is down`,
  state: () => 'No machine was shut down.',
  remedy: () =>
    'Run the same command with --outage REASON when downtime is acceptable, or add control planes first (rackwright node add).',
});

/**
 * Returns why this etcd member must not stop, or `undefined` if it may. The remaining healthy voters must form a
 * quorum, and no member may report a problem. `isTransient` means that waiting may help. The upgrade API of Talos 1.13
 * and later does not check quorum itself.
 */
export function quorumBlocker(
  { members, problems }: EtcdCluster,
  name: string,
): { readonly reason: string; readonly isTransient: boolean } | undefined {
  if (members.length === 0)
    return { reason: `the etcd member list is unavailable: ${problems.join('; ')}`, isTransient: true };
  const learner = members.find(({ isLearner }) => isLearner);
  if (learner !== undefined) return { reason: `${learner.hostname} is still joining etcd`, isTransient: true };
  const quorum = Math.floor(members.length / 2) + 1;
  const others = members.filter(({ hostname, isHealthy }) => hostname !== name && isHealthy).length;
  if (others >= quorum) {
    const [problem] = problems;
    return problem === undefined ? undefined : { reason: problem, isTransient: true };
  }
  const unhealthy = members
    .filter(({ hostname, isHealthy }) => hostname !== name && !isHealthy)
    .map(({ hostname }) => hostname);
  if (unhealthy.length === 0) {
    return {
      reason: `etcd has ${plural(members.length, 'member')} and would lose quorum without this one`,
      isTransient: false,
    };
  }
  const [problem = 'no status reported'] = problems;
  const unhealthyText = `${unhealthy.join(', ')} ${unhealthy.length === 1 ? 'is' : 'are'} not healthy`;
  return {
    reason: `${unhealthyText}, and quorum requires ${quorum} of ${members.length} members: ${problem}`,
    isTransient: true,
  };
}

export interface EtcdQuorumGateOptions extends Pick<DisruptionPolicy, 'outageBecause'> {
  readonly name: string;
  readonly queryEtcd: (signal: AbortSignal) => Promise<EtcdCluster>;
}

/**
 * Requires etcd to keep quorum while this control plane is down. It cannot be overridden, with one exception: a
 * single-member etcd cannot diverge from another member, so it may stop if the operator gives a reason with `--outage`.
 */
export const etcdQuorumGate = ({ name, queryEtcd, outageBecause }: EtcdQuorumGateOptions): Gate => ({
  id: 'etcd-majority',
  title: 'etcd keeps quorum while a control plane is down',
  hint: 'Run rackwright recover to diagnose and repair the member.',
  isFinal: true,
  async check(_found, signal) {
    const cluster = await queryEtcd(signal);
    const blocker = quorumBlocker(cluster, name);
    if (blocker === undefined) return pass;
    if (isOnlyMember(cluster, name)) {
      const [problem] = cluster.problems;
      if (problem !== undefined) return wait(problem);
      if (outageBecause === undefined) return stop(onlyControlPlane({ name }));
      return { kind: 'pass', overridden: [{ check: 'etcd-majority', says: blocker.reason, reason: outageBecause }] };
    }
    return blocker.isTransient ? wait(blocker.reason) : stop(wouldLoseQuorum({ name, reason: blocker.reason }));
  },
});

const isOnlyMember = ({ members }: EtcdCluster, name: string): boolean =>
  members.length === 1 && members.every(({ hostname, isLearner }) => hostname === name && !isLearner);
