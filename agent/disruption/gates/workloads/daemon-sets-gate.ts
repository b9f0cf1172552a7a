import { dig, digList, isCordoned, type KubeObject, nodeReadiness } from '../../../../cluster/index.ts';
import { type Gate, type GateAnswer, pass, wait } from '../../../../core/plan/gate.ts';
import type { UseKube } from '../../../../rack/access/cluster-access.ts';
import { ownersOf, type Pod, podName } from '../../drain/pod.ts';
import { filterOnce } from './filter-once.ts';

const isMissed = (pod: Pod): boolean =>
  pod.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') !== true &&
  ownersOf(pod).some(({ kind }) => kind === 'DaemonSet');

const missedOf = filterOnce(isMissed);

const takesPods = (node: KubeObject): boolean =>
  nodeReadiness(node).kind === 'ready' &&
  !isCordoned(node) &&
  digList(node, 'spec', 'taints').every((taint) => dig(taint, 'effect') === 'PreferNoSchedule');

function judge(missed: readonly Pod[]): GateAnswer {
  const [first, ...others] = missed;
  if (first === undefined) return pass;
  const more = others.length === 0 ? '' : `, nor are ${others.length} other pods of DaemonSets`;
  return wait(`${podName(first)} on ${first.spec?.nodeName ?? 'no node'} is not ready${more}`);
}

/**
 * A node calls itself Ready before its network and storage are, which are pods of DaemonSets. `on`: those of one node, before it gets pods
 * again. `beside`: those of all nodes but these, which are to give their pods away; a node that is not Ready is a matter of `neighbours`.
 */
export const daemonSetsGate = (
  where: { readonly on: string } | { readonly beside: readonly string[] },
  kube: UseKube,
): Gate => ({
  id: 'daemon-sets',
  title: 'Pods of DaemonSets are ready wherever other pods are to go',
  hint: 'kubectl describe pod tells why that one is not ready.',
  check: (_found, signal) =>
    kube(async (client) => {
      const isOwn = 'on' in where;
      const pods = await (isOwn ? client.podsOn(where.on, signal) : client.list('v1', 'Pod', undefined, signal));
      const missed = missedOf(pods);
      if (missed.length === 0) return pass;
      const nodes = await client.list('v1', 'Node', undefined, signal);
      const takers = new Set(nodes.filter(takesPods).map(({ metadata }) => metadata.name)).difference(
        new Set(isOwn ? [where.on] : where.beside),
      );
      // Its DaemonSets may wait for a controller that has no other node to run on.
      if (isOwn) return takers.size === 0 ? pass : judge(missed);
      return judge(missed.filter(({ spec }) => takers.has(spec?.nodeName ?? '')));
    }),
});
