import { kubeletVersion } from '../../../cluster/index.ts';
import { type Gate, pass, wait } from '../../../core/plan/gate.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { ClusterAccess } from '../../../rack/access/cluster-access.ts';
import { askApiServers } from './ask-api-servers.ts';
import { type RunningVersions, skewAgainst } from './version-skew.ts';

/** What every API server says at its own address, as far as it answers, and every kubelet. */
export async function readVersions(
  controlPlanes: readonly MachineSpec[],
  cluster: Pick<ClusterAccess, 'kube' | 'kubeAt'>,
  signal: AbortSignal,
): Promise<RunningVersions> {
  const nodes = await cluster.kube((client) => client.list('v1', 'Node', undefined, signal));
  const versions = await askApiServers(controlPlanes, cluster, (client) => client.version(signal));
  return {
    apiServers: [...versions].map(([name, version]) => ({ name, version })),
    kubelets: nodes.map((node) => ({ name: node.metadata.name, version: kubeletVersion(node) })),
  };
}

/** No part of Kubernetes gets further from the others than its makers allow, by what runs at that moment. */
export const skewGate = (
  what: { readonly part: string; readonly on: string; readonly to: string },
  controlPlanes: readonly MachineSpec[],
  cluster: Pick<ClusterAccess, 'kube' | 'kubeAt'>,
): Gate => ({
  id: 'version-skew',
  title: 'The parts of Kubernetes stay as close to each other as they have to',
  hint: 'rackwright diff shows the release of each part on each machine.',
  holdsLater: true,
  async check(_found, signal) {
    // An API server that does not come up with its new image is to be given another one.
    const asked = controlPlanes.filter(({ name }) => what.part !== 'kube-apiserver' || name !== what.on);
    const versions = await readVersions(asked, cluster, signal);
    const silent = asked.find(({ name }) => !versions.apiServers.some((one) => one.name === name));
    if (silent !== undefined) return wait(`the API server of ${silent.name} does not answer`);
    const reason = skewAgainst(what, versions);
    // Whoever is behind is on the way: what nobody brings was refused before.
    return reason === undefined ? pass : wait(reason);
  },
});
