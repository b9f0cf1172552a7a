import type { KubeObject } from '../../cluster/kube/kube-object.ts';
import type { Millis } from '../../core/values/millis.ts';
import type { NodeConfig } from '../config/node-config.ts';
import { pullImages } from '../images/pull-image.ts';
import type { TalosNode } from '../node/talos-node.ts';
import { pace } from '../time/pace.ts';
import { sleepUnlessAborted } from '../time/sleep-unless-aborted.ts';
import type { Listener } from './cluster-kubernetes.ts';
import { talosManifests } from './talos-manifests.ts';

/**
 * Runs the static pods of a control plane. Once etcd is healthy, an API server listens on the node's address, and on
 * the VIP if that is free. Unlike a real one, it keeps responding when etcd loses quorum. An image change in the config
 * restarts only that pod.
 */
export async function runControlPlane(node: TalosNode, config: NodeConfig, signal: AbortSignal): Promise<void> {
  const { clock, random, fabric } = node.host;
  const stillOn = (span: Millis) => sleepUnlessAborted(random.around(span), clock, signal);
  while (node.services.get('etcd')?.healthy !== true) if (!(await stillOn(pace.lookAgain))) return;
  const images = () => (node.config ?? config).staticPods;
  const all = (isReady: boolean) => Object.fromEntries(Object.keys(images()).map((name) => [name, isReady]));
  node.change({ staticPods: all(false) });
  if (node.host.pulls && !(await pullImages(node, Object.values(images()), signal))) return;
  if (!(await stillOn(pace.startControlPlane))) return;
  const cluster = fabric.etcd.byId(node.systemDisk?.install?.etcd?.clusterId ?? 0n);
  if (cluster === undefined) return;

  const plane = fabric.planeOn(cluster, config);
  const { store } = plane;
  const names = [
    ...[node.address, node.hostname, ...(config.vip === undefined ? [] : [config.vip])],
    ...config.cluster.apiServerCertSans,
    ...['kubernetes', 'kubernetes.default', 'kubernetes.default.svc', 'localhost', '127.0.0.1'],
    config.cluster.endpoint.hostname,
  ];
  for (const object of Object.values(talosManifests(config)).flat()) {
    const { apiVersion, kind, metadata } = object;
    if (store.find(apiVersion, kind, metadata.name, metadata.namespace) === undefined)
      store.apply(store.kind(apiVersion, kind), object, { manager: 'talos' });
  }
  let own: Listener | undefined;
  let vipListener: Listener | undefined;
  const close = async () => {
    await Promise.all([own?.close(), vipListener?.close()]);
    if (vipListener !== undefined) node.change({ heldVip: undefined });
    own = undefined;
    vipListener = undefined;
  };
  const running = { ...images() };
  for (const [name, image] of Object.entries(running)) publishMirrorPod(node, { name, image, isReady: true });
  let serving = config;
  try {
    do {
      if (node.config !== undefined && node.config.cluster.trusted.join() !== serving.cluster.trusted.join()) {
        if (!(await stillOn(pace.reloadTrust))) return;
        serving = node.config;
        await close();
        if (!(await stillOn(pace.startControlPlane))) return;
      }
      const changed = Object.entries(images()).find(([name, image]) => running[name as keyof typeof running] !== image);
      if (changed !== undefined) {
        const [name, image] = changed;
        if (name === 'kube-apiserver') await close();
        node.change({ staticPods: { ...all(true), [name]: false } });
        publishMirrorPod(node, { name, image, isReady: false });
        if (!(await stillOn(pace.startControlPlane))) return;
        Object.assign(running, { [name]: image });
        publishMirrorPod(node, { name, image, isReady: true });
      }
      if (plane.isDown) await close();
      else {
        const as = { names, version: tagOf(running['kube-apiserver']) };
        own ??= await plane.serve(serving, node.address, as);
        vipListener ??= await plane.takeVip(serving, as);
        if (vipListener !== undefined && node.heldVip === undefined && !node.isUnreachableOnVip)
          node.change({ heldVip: serving.vip });
        if (node.isUnreachableOnVip) await vipListener?.deafen();
      }
      const staticPods = all(!plane.isDown);
      if (JSON.stringify(node.staticPods) !== JSON.stringify(staticPods)) node.change({ staticPods });
    } while (await stillOn(pace.lookAgain));
  } finally {
    await close();
  }

  /** Publishes a static pod's mirror pod. A changed spec replaces the pod. */
  function publishMirrorPod({ hostname }: TalosNode, pod: { name: string; image: string; isReady: boolean }): void {
    const object = mirrorPod(hostname, pod);
    const kind = store.kind('v1', 'Pod');
    const { name, namespace } = object.metadata;
    if (!pod.isReady && store.read(kind, namespace, name) !== undefined) store.delete(kind, namespace, name);
    store.put(object, 'kubelet');
  }
}

const tagOf = (image: string): string => image.split(':').at(-1) ?? '';

const mirrorPod = (
  node: string,
  { name, image, isReady }: { name: string; image: string; isReady: boolean },
): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: {
    name: `${name}-${node}`,
    namespace: 'kube-system',
    labels: { 'k8s-app': name, tier: 'control-plane' },
    annotations: { 'kubernetes.io/config.mirror': image },
  },
  spec: { nodeName: node, hostNetwork: true, containers: [{ name, image }] },
  status: {
    phase: isReady ? 'Running' : 'Pending',
    conditions: [{ type: 'Ready', status: isReady ? 'True' : 'False' }],
  },
});
