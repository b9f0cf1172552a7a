import { kubeletVersion } from '../../../cluster/index.ts';
import { type Gate, pass, wait } from '../../../core/plan/gate.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { ClusterAccess } from '../../../rack/access/cluster-access.ts';
import { queryApiServers } from './query-api-servers.ts';
import { type RunningVersions, skewViolation } from './version-skew.ts';

/** Reads the version of every reachable API server, each at its own address, and of every kubelet. */
export async function readVersions(
  controlPlanes: readonly MachineSpec[],
  cluster: Pick<ClusterAccess, 'kube' | 'kubeAt'>,
  signal: AbortSignal,
): Promise<RunningVersions> {
  const nodes = await cluster.kube((client) => client.list('v1', 'Node', undefined, signal));
  const versions = await queryApiServers(controlPlanes, cluster, (client) => client.version(signal));
  return {
    apiServers: [...versions].map(([name, version]) => ({ name, version })),
    kubelets: nodes.map((node) => ({ name: node.metadata.name, version: kubeletVersion(node) })),
  };
}

/** Enforces the Kubernetes version skew policy against the versions that are currently running. */
export const skewGate = (
  what: { readonly part: string; readonly on: string; readonly to: string },
  controlPlanes: readonly MachineSpec[],
  cluster: Pick<ClusterAccess, 'kube' | 'kubeAt'>,
): Gate => ({
  id: 'version-skew',
  title: 'Kubernetes components stay within the version skew policy',
  hint: 'Run rackwright diff to see the version of each component on each machine.',
  holdsLater: true,
  async check(_found, signal) {
    // Skip the API server being upgraded: if it does not start with its new image, it must be possible to give it
    // another.
    const targets = controlPlanes.filter(({ name }) => what.part !== 'kube-apiserver' || name !== what.on);
    const versions = await readVersions(targets, cluster, signal);
    const unreachable = targets.find(({ name }) => !versions.apiServers.some((one) => one.name === name));
    if (unreachable !== undefined) return wait(`the API server on ${unreachable.name} is unreachable`);
    const reason = skewViolation(what, versions);
    // Waiting is enough: a skew that this run does not resolve was refused before it started.
    return reason === undefined ? pass : wait(reason);
  },
});
