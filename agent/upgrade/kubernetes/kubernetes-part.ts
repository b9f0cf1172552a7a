import { kubeletVersion, nodeReadiness, podState } from '../../../cluster/index.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { ClusterAccess } from '../../../rack/access/cluster-access.ts';
import { versionOfImage } from '../../../talos/index.ts';

/**
 * What a control plane has of Kubernetes, in the order of the upgrade: nothing may be newer than any API server. Of kube-proxy it has
 * the image from which Talos writes its manifest.
 */
export const controlPlaneParts = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kube-proxy'] as const;
export type KubernetesPart = (typeof controlPlaneParts)[number] | 'kubelet';

export const partStepId = (part: KubernetesPart, name: string) => `${part}/${name}`;

/** The release in an image's tag, without the flavour that Talos has of its kubelet. */
export const releaseOf = (image: string): string => (versionOfImage(image) ?? '').replace(/-(fat|slim)$/, '');

export interface NotRunning {
  /** `old`: something else runs. `unready`: it runs from this image, and is not well or does not say so. */
  readonly kind: 'old' | 'unready';
  readonly reason: string;
}

const old = (reason: string): NotRunning => ({ kind: 'old', reason });
const unready = (reason: string): NotRunning => ({ kind: 'unready', reason });

/**
 * Why a part does not run from this image on that machine yet; `undefined` when it does. What counts is what the new process says, or
 * what only it can have caused: a node is called Ready for a while after its kubelet has ended.
 */
export async function reasonNotRunning(
  part: KubernetesPart,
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
      if (node === undefined) return unready('is no node of Kubernetes');
      const runs = kubeletVersion(node);
      if (runs !== release) return old(`its kubelet still says ${runs}`);
      const readiness = nodeReadiness(node);
      return readiness.kind === 'ready' ? undefined : unready(readiness.reason);
    });
  if (part === 'kube-apiserver') {
    const problem = await cluster.kubeAt(entry, async (client) => {
      const runs = await client.version(signal);
      if (runs !== release) return old(`its API server still says ${runs}`);
      return (await client.readyz(signal)) ? undefined : unready('its API server answers, but is not ready');
    });
    if (problem !== undefined) return problem;
  }
  return cluster.kube(async (client) => {
    const pod = await client.get('v1', 'Pod', `${part}-${name}`, 'kube-system', signal);
    if (pod === undefined) return old(`its kubelet does not show ${part} yet`);
    const runs = podState(pod);
    if (runs.image !== image) return old(`${part} still runs from ${runs.image}`);
    return runs.problem === undefined ? undefined : unready(`${part} ${runs.problem}`);
  });
}
