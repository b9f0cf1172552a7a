import { dig, digList, isCordoned, type KubeObject, nodeReadiness } from '../../../../cluster/index.ts';
import { type Gate, type GateVerdict, pass, wait } from '../../../../core/plan/gate.ts';
import { plural } from '../../../../core/values/plural.ts';
import type { UseKube } from '../../../../rack/access/cluster-access.ts';
import { ownersOf, type Pod, podName } from '../../drain/pod.ts';
import { memoizeFilter } from './memoize-filter.ts';

const isUnreadyDaemonSetPod = (pod: Pod): boolean =>
  pod.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') !== true &&
  ownersOf(pod).some(({ kind }) => kind === 'DaemonSet');

const unreadyDaemonSetPods = memoizeFilter(isUnreadyDaemonSetPod);

const acceptsPods = (node: KubeObject): boolean =>
  nodeReadiness(node).kind === 'ready' &&
  !isCordoned(node) &&
  digList(node, 'spec', 'taints').every((taint) => dig(taint, 'effect') === 'PreferNoSchedule');

function evaluate(unready: readonly Pod[]): GateVerdict {
  const [first, ...others] = unready;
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
      const unready = unreadyDaemonSetPods(pods);
      if (unready.length === 0) return pass;
      const nodes = await client.list('v1', 'Node', undefined, signal);
      const receivers = new Set(nodes.filter(acceptsPods).map(({ metadata }) => metadata.name)).difference(
        new Set(isOwn ? [where.on] : where.beside),
      );
      // On the only schedulable node, DaemonSets may be waiting for a controller that has nowhere else to run.
      if (isOwn) return receivers.size === 0 ? pass : evaluate(unready);
      return evaluate(unready.filter(({ spec }) => receivers.has(spec?.nodeName ?? '')));
    }),
});
