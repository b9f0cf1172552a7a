import { dig, digText } from '../../cluster/index.ts';
import { defineFault } from '../../core/fault.ts';
import { type Gate, pass, stop } from '../../core/plan/gate.ts';
import type { UseKube } from '../../rack/access/cluster-access.ts';
import { type Pod, podName } from '../disruption/drain/pod.ts';

const oldPods = defineFault<{ pods: readonly string[] }>('agent/pods-know-old-ca', {
  kind: 'operator',
  exitCode: 3,
  title: ({ pods }) =>
    `Pods that were started before the new authority may not believe it (${pods.length}): ${pods.slice(0, 5).join(', ')}`,
  state: () =>
    'All machines accept both authorities, and the old one still signs. The cluster may stay so for as long as you like.',
  remedy: () =>
    'Start those anew that speak to Kubernetes (kubectl rollout restart), the pod network first. Then run the same command, with --override old-pods=REASON if some are to stay.',
});

/** Most programs read the authority of Kubernetes once, when they start. `since`: from when on all were given both, ISO 8601; where that is not known, every pod is old. */
export const oldPodsGate = (kube: UseKube, since: () => string | undefined): Gate => ({
  id: 'old-pods',
  title: 'All pods were started after Kubernetes told them of the new authority',
  async check(_found, signal) {
    const all: readonly Pod[] = await kube((client) => client.list('v1', 'Pod', undefined, signal));
    const told = since();
    const pods = all.filter(
      (pod) =>
        !['Succeeded', 'Failed'].includes(pod.status?.phase ?? '') &&
        pod.metadata.annotations?.['kubernetes.io/config.mirror'] === undefined &&
        dig(pod, 'spec', 'automountServiceAccountToken') !== false &&
        (told === undefined || (digText(pod, 'metadata', 'creationTimestamp') ?? '') < told),
    );
    return pods.length === 0 ? pass : stop(oldPods({ pods: pods.map(podName) }));
  },
});
