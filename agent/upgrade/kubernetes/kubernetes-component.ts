import { kubeletVersion, nodeReadiness, podState } from '../../../cluster/index.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { ClusterAccess } from '../../../rack/access/cluster-access.ts';
import { versionOfImage } from '../../../talos/index.ts';

/**
 * The control plane components in upgrade order: none may be newer than any API server. For kube-proxy, the machine
 * config holds the image from which Talos renders its manifest.
 */
export const controlPlaneComponents = [
  'kube-apiserver',
  'kube-controller-manager',
  'kube-scheduler',
  'kube-proxy',
] as const;
export type KubernetesComponent = (typeof controlPlaneComponents)[number] | 'kubelet';

export const componentStepId = (part: KubernetesComponent, name: string) => `${part}/${name}`;

/** Returns the version in an image tag, without the `-fat` or `-slim` suffix of the Talos kubelet images. */
export const releaseOf = (image: string): string => (versionOfImage(image) ?? '').replace(/-(fat|slim)$/, '');

export interface NotRunning {
  /**
   * `old`: another version is running. `unready`: this image is running, but it is unhealthy or its health is unknown.
   */
  readonly kind: 'old' | 'unready';
  readonly reason: string;
}

const old = (reason: string): NotRunning => ({ kind: 'old', reason });
const unready = (reason: string): NotRunning => ({ kind: 'unready', reason });

/**
 * Returns why a component is not yet running this image on the machine, or `undefined` if it is. Only evidence from the
 * new process counts, because a node stays Ready for a while after its kubelet has stopped.
 */
export async function reasonNotRunning(
  part: KubernetesComponent,
  image: string,
  {
    entry,
    cluster,
    signal,
  }: { entry: MachineSpec; cluster: Pick<ClusterAccess, 'kube' | 'kubeAt'>; signal: AbortSignal },
): Promise<NotRunning | undefined> {
  if (part === 'kube-proxy') return undefined;
  const { name } = entry;
  const release = releaseOf(image);
  if (part === 'kubelet')
    return cluster.kube(async (client) => {
      const node = await client.get('v1', 'Node', name, undefined, signal);
      if (node === undefined) return unready('is not registered as a Kubernetes node');
      const runs = kubeletVersion(node);
      if (runs !== release) return old(`kubelet still reports ${runs}`);
      const readiness = nodeReadiness(node);
      return readiness.kind === 'ready' ? undefined : unready(readiness.reason);
    });
  if (part === 'kube-apiserver') {
    const problem = await cluster.kubeAt(entry, async (client) => {
      const runs = await client.version(signal);
      if (runs !== release) return old(`API server still reports ${runs}`);
      return (await client.readyz(signal)) ? undefined : unready('API server is reachable but not ready');
    });
    if (problem !== undefined) return problem;
  }
  return cluster.kube(async (client) => {
    const pod = await client.get('v1', 'Pod', `${part}-${name}`, 'kube-system', signal);
    if (pod === undefined) return old(`the ${part} pod does not exist yet`);
    const runs = podState(pod);
    if (runs.image !== image) return old(`${part} still runs ${runs.image}`);
    return runs.problem === undefined ? undefined : unready(`${part} ${runs.problem}`);
  });
}
