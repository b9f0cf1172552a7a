import { dig, digText } from '../../cluster/index.ts';
import { defineFault } from '../../core/fault.ts';
import { type Gate, pass, stop } from '../../core/plan/gate.ts';
import { plural } from '../../core/values/plural.ts';
import type { UseKube } from '../../rack/access/cluster-access.ts';
import { type Pod, podName } from '../disruption/drain/pod.ts';

const oldPods = defineFault<{ pods: readonly string[] }>('agent/pods-know-old-ca', {
  kind: 'operator',
  exitCode: 3,
  title: ({ pods }) =>
    `${plural(pods.length, 'pod')} started before the new CA was added and may not trust it: ${pods.slice(0, 5).join(', ')}`,
  state: () =>
    'All machines accept both CAs, and the old one still issues certificates. The cluster can stay in this state indefinitely.',
  remedy: () =>
    'Restart the pods that use the Kubernetes API (kubectl rollout restart), starting with the CNI. Then run the same command again, with --override old-pods=REASON if some pods must keep running.',
});

/**
 * Requires pods to have been restarted, because most programs read the Kubernetes CA only at startup. `since` gives the
 * time (ISO 8601) from which all machines had both CAs; if it is unknown, every pod counts as old.
 */
export const oldPodsGate = (kube: UseKube, since: () => string | undefined): Gate => ({
  id: 'old-pods',
  title: 'All pods were started after the new CA was added',
  async check(_found, signal) {
    const all: readonly Pod[] = await kube((client) => client.list('v1', 'Pod', undefined, signal));
    const addedAt = since();
    const pods = all.filter(
      (pod) =>
        !['Succeeded', 'Failed'].includes(pod.status?.phase ?? '') &&
        pod.metadata.annotations?.['kubernetes.io/config.mirror'] === undefined &&
        dig(pod, 'spec', 'automountServiceAccountToken') !== false &&
        (addedAt === undefined || (digText(pod, 'metadata', 'creationTimestamp') ?? '') < addedAt),
    );
    return pods.length === 0 ? pass : stop(oldPods({ pods: pods.map(podName) }));
  },
});
