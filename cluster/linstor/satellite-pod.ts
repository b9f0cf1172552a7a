import { defineFault } from '../../core/fault.ts';
import { minutes } from '../../core/values/millis.ts';
import type { KubeClient } from '../kube/kube-client.ts';
import { dig } from '../kube/kube-object.ts';

/** Operations on the LINSTOR satellite of a node. Faults: `kube/satellite-missing` and those of the Kubernetes API. */
export interface SatellitePod {
  /** Makes a resource Secondary. Never forced: DRBD refuses while anything has the device open. */
  demote(resource: string): Promise<void>;
  /** The new pod reports the state of all resources again. DRBD runs in the kernel and is not interrupted. */
  restart(): Promise<void>;
}

const component = 'linstor-satellite';

const satelliteMissing = defineFault<{ node: string }>('kube/satellite-missing', {
  kind: 'environment',
  title: ({ node }) => `Node ${node} has no ${component} pod`,
  state: () => 'Nothing was changed on that node.',
  remedy: () => 'Wait; it may be starting. If this persists, check kubectl get linstorsatellites.',
});

export async function findSatellitePod(kube: KubeClient, node: string, signal?: AbortSignal): Promise<SatellitePod> {
  const pods = await kube.podsOn(node, signal);
  const found = pods.find((one) => dig(one, 'metadata', 'labels', 'app.kubernetes.io/component') === component);
  if (found === undefined) throw satelliteMissing({ node });
  const { name: pod, namespace = 'default' } = found.metadata;
  return {
    async demote(resource) {
      const words = ['drbdsetup', 'secondary', resource];
      await kube.exec({ namespace, pod, container: component, words, deadline: minutes(1) }, signal);
    },
    restart: () => kube.delete('v1', 'Pod', pod, namespace, signal),
  };
}
