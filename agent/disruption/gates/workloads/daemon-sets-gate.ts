import { dig, digList, isCordoned, type KubeObject, nodeReadiness } from '../../../../cluster/index.ts';
import { type Gate, type GateAnswer, pass, wait } from '../../../../core/plan/gate.ts';
import { plural } from '../../../../core/values/plural.ts';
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
  const more = others.length === 0 ? '' : ` (and ${plural(others.length, 'other DaemonSet pod')})`;
  return wait(`${podName(first)} on ${first.spec?.nodeName ?? 'no node'} is not ready${more}`);
}

/**
 * Requires DaemonSet pods to be ready, because a node reports Ready before its CNI and storage pods are.
 * `on`: checks the pods of one node, before it is uncordoned.
 * `beside`: checks the pods of all nodes except these, which are about to be drained. NotReady nodes are left to the
 * `neighbours` gate.
 */
export const daemonSetsGate = (
  where: { readonly on: string } | { readonly beside: readonly string[] },
  kube: UseKube,
): Gate => ({
  id: 'daemon-sets',
  title: 'DaemonSet pods are ready on the nodes that will receive pods',
  hint: 'Run kubectl describe pod to see why the pod is not ready.',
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
      // On the only schedulable node, DaemonSets may be waiting for a controller that has nowhere else to run.
      if (isOwn) return takers.size === 0 ? pass : judge(missed);
      return judge(missed.filter(({ spec }) => takers.has(spec?.nodeName ?? '')));
    }),
});
