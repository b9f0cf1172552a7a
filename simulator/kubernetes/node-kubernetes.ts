import { dig } from '../../cluster/kube/kube-object.ts';
import type { Millis } from '../../core/values/millis.ts';
import type { NodeConfig } from '../config/node-config.ts';
import { kubeletImage, pullImages } from '../images/pull-image.ts';
import type { TalosNode } from '../node/talos-node.ts';
import { waitUntilInSync } from '../time/machine-time.ts';
import { pace } from '../time/pace.ts';
import { sleepUnlessAborted } from '../time/sleep-unless-aborted.ts';
import type { KubernetesPlane } from './cluster-kubernetes.ts';
import { isReady, nodeObject, withReadiness } from './node-object.ts';
import { runPods } from './pods/run-pods.ts';

/** Runs the kubelet: waits for the cluster endpoint, registers the Node and reports its readiness. */
export async function runKubelet(node: TalosNode, config: NodeConfig, signal: AbortSignal): Promise<void> {
  const { clock, random, fabric } = node.host;
  const stillOn = (span: Millis) => sleepUnlessAborted(random.around(span), clock, signal);
  if (!node.host.time.isInSync) {
    node.setService('kubelet', 'Waiting', 'Waiting for time sync');
    if (!(await waitUntilInSync(node.host, signal))) return;
  }
  node.setService('kubelet', 'Preparing', 'Running pre state', false);
  if (node.host.pulls && !(await pullImages(node, [kubeletImage(config)], signal))) return;
  let plane = fabric.planeFor(config);
  while (plane === undefined) {
    if (!(await stillOn(pace.lookAgain))) return;
    plane = fabric.planeFor(config);
  }
  node.knowsMembers = true;
  if (!(await stillOn(pace.startKubelet))) return;
  const { store } = plane;
  const describe = () => nodeObject(node, node.config ?? config, clock.now());
  const live = () => store.find('v1', 'Node', node.hostname);

  const before = live();
  store.put(before === undefined ? describe() : { ...before, status: describe()['status'] }, 'kubelet');
  node.setService('kubelet', 'Running', 'Health check successful', true);
  let version = config.kubernetesVersion;
  let hasNetwork = false;
  let renewedAt = -Infinity;
  do {
    if (clock.monotonic() - renewedAt >= pace.renewLease && plane.admits(node.config ?? config)) {
      renewedAt = clock.monotonic();
      const metadata = { name: node.hostname, namespace: 'kube-node-lease' };
      store.put(
        {
          apiVersion: 'coordination.k8s.io/v1',
          kind: 'Lease',
          metadata,
          spec: { renewTime: clock.now().toISOString() },
        },
        'kubelet',
      );
    }
    const { kubernetesVersion } = node.config ?? config;
    if (kubernetesVersion !== version) {
      // Pods keep running and the Node stays Ready: the restart is shorter than the node monitor grace period.
      node.setService('kubelet', 'Stopping', 'Sending SIGTERM to task kubelet', false);
      if (!(await stillOn(pace.startKubelet))) break;
      version = kubernetesVersion;
      const old = live();
      const status = { ...(old?.['status'] as object | undefined), nodeInfo: dig(describe(), 'status', 'nodeInfo') };
      if (old !== undefined) store.put({ ...old, status }, 'kubelet');
      node.setService('kubelet', 'Running', 'Health check successful', true);
    }
    if (!hasNetwork && isCniInstalled(plane, node, config)) hasNetwork = await stillOn(pace.startPodNetwork);
    const shown = live();
    // The kubelet registers a deleted Node again.
    if (shown === undefined) store.put(describe(), 'kubelet');
    else if (hasNetwork && !isReady(shown)) store.put(withReadiness(shown, 'True', clock.now()), 'kubelet');
    await runPods(node, store);
  } while (await stillOn(pace.lookAgain));
  const left = live();
  if (left !== undefined) store.put(withReadiness(left, 'Unknown', clock.now()), 'kube-controller-manager');
}

/** Whether a CNI is installed. Talos deploys flannel itself; any other CNI comes from Flux. */
function isCniInstalled({ store }: KubernetesPlane, node: TalosNode, config: NodeConfig): boolean {
  if (config.cluster.cni === 'flannel') return true;
  if (!node.host.fluxInstallsCni) return false;
  const cilium = store.find('helm.toolkit.fluxcd.io/v2', 'HelmRelease', 'cilium', 'flux-system');
  const applied = store.all('kustomize.toolkit.fluxcd.io/v1', 'Kustomization');
  return [...applied, ...(cilium === undefined ? [] : [cilium])].some(isReady);
}

/** Whether Talos considers its Node ready. Cordoning does not affect this (MachineStatusController). */
export function isReadyInKubernetes(node: TalosNode, config: NodeConfig): boolean {
  const object = node.host.fabric.planeFor(node.config ?? config)?.store.find('v1', 'Node', node.hostname);
  return object !== undefined && isReady(object);
}
