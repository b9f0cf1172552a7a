import { defineFault } from '../../../core/fault.ts';
import { type Gate, pass, stop, wait } from '../../../core/plan/gate.ts';
import type { EtcdCluster } from '../../../rack/access/etcd-cluster.ts';
import type { Allowances } from './allowances.ts';

const wouldStop = defineFault<{ name: string; reason: string }>('agent/etcd-would-stop', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, reason }) => `${name} may not go down now: ${reason}`,
  state: ({ name }) =>
    `${name} runs as before. This cannot be overridden: without a majority of etcd the cluster stands still.`,
  remedy: () => 'Mend the members that are named, or add control planes first (rackwright node add).',
});

export const onlyControlPlane = defineFault<{ name: string }>('agent/only-control-plane', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name }) => `${name} is the only member of etcd: Kubernetes answers nobody while it is down`,
  state: () => 'No machine was taken down.',
  remedy: () =>
    'Run the same command with --outage REASON, at a time when that hurts nobody; or add control planes first (rackwright node add).',
});

/**
 * Why this member of etcd may not go down for a while, in words; `undefined` when it may. Without it the healthy voters have to be
 * a majority of all voters: 3 of 3, 4 of 5. Talos' own upgrade call of 1.13 and newer asks nobody.
 */
export function reasonNotToStop(
  { members, problems }: EtcdCluster,
  name: string,
): { readonly reason: string; readonly isTransient: boolean } | undefined {
  if (members.length === 0)
    return { reason: `nobody says who is a member of etcd: ${problems.join('; ')}`, isTransient: true };
  const learner = members.find(({ isLearner }) => isLearner);
  if (learner !== undefined) return { reason: `${learner.hostname} is still joining etcd`, isTransient: true };
  const majority = Math.floor(members.length / 2) + 1;
  const others = members.filter(({ hostname, isHealthy }) => hostname !== name && isHealthy).length;
  if (others >= majority) {
    const [problem] = problems;
    return problem === undefined ? undefined : { reason: problem, isTransient: true };
  }
  const ill = members
    .filter(({ hostname, isHealthy }) => hostname !== name && !isHealthy)
    .map(({ hostname }) => hostname);
  if (ill.length === 0) {
    return {
      reason: `etcd has ${members.length === 1 ? 'one member' : `${members.length} members`}, and would stand still without it`,
      isTransient: false,
    };
  }
  const [problem = 'they say nothing of themselves'] = problems;
  const areIll = `${ill.join(', ')} ${ill.length === 1 ? 'is' : 'are'} not healthy`;
  return {
    reason: `${areIll}, and etcd needs ${majority} of ${members.length} members: ${problem}`,
    isTransient: true,
  };
}

export interface EtcdMajority extends Pick<Allowances, 'outageBecause'> {
  readonly name: string;
  readonly askEtcd: (signal: AbortSignal) => Promise<EtcdCluster>;
}

/**
 * etcd keeps its majority while this control plane is down. Never overridden; but an etcd of one member has no other whose data could
 * part from its own, and may stand still for a reason that the operator gives.
 */
export const etcdMajorityGate = ({ name, askEtcd, outageBecause }: EtcdMajority): Gate => ({
  id: 'etcd-majority',
  title: 'etcd keeps its majority while a control plane is down',
  hint: 'rackwright recover tells what ails a member, and what mends it.',
  isFinal: true,
  async check(_found, signal) {
    const cluster = await askEtcd(signal);
    const refusal = reasonNotToStop(cluster, name);
    if (refusal === undefined) return pass;
    if (isAlone(cluster, name)) {
      const [problem] = cluster.problems;
      if (problem !== undefined) return wait(problem);
      if (outageBecause === undefined) return stop(onlyControlPlane({ name }));
      return { kind: 'pass', overridden: [{ check: 'etcd-majority', says: refusal.reason, reason: outageBecause }] };
    }
    return refusal.isTransient ? wait(refusal.reason) : stop(wouldStop({ name, reason: refusal.reason }));
  },
});

const isAlone = ({ members }: EtcdCluster, name: string): boolean =>
  members.length === 1 && members.every(({ hostname, isLearner }) => hostname === name && !isLearner);
