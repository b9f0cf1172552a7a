import { talosManifests } from '../kubernetes/talos-manifests.ts';
import type { NodeView } from '../node/talos-host.ts';
import { type NodeResource, resource } from './node-resource.ts';

/** The static pods, their statuses and the bootstrap manifests. They exist once etcd is healthy. */
export function staticPodResources({ staticPods, config, hostname }: NodeView): readonly NodeResource[] {
  const manifests = config === undefined || Object.keys(staticPods).length === 0 ? {} : talosManifests(config);
  const images: Readonly<Record<string, string>> = config?.staticPods ?? {};
  const pods = Object.entries(staticPods).flatMap(([name, isReady]) => [
    resource('k8s', 'StaticPods.kubernetes.talos.dev', name, {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name, namespace: 'kube-system' },
      spec: { containers: [{ name, image: images[name] ?? '' }] },
    }),
    resource('k8s', 'StaticPodStatuses.kubernetes.talos.dev', `kube-system/${name}-${hostname}`, {
      phase: 'Running',
      conditions: [{ type: 'Ready', status: isReady ? 'True' : 'False' }],
    }),
  ]);
  const made = Object.entries(manifests).map(([id, objects]) =>
    resource('controlplane', 'Manifests.kubernetes.talos.dev', id, objects),
  );
  return [...pods, ...made];
}
