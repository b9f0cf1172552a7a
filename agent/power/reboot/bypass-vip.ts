import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { ClusterAccess, UseKube } from '../../../rack/access/cluster-access.ts';
import { clusterLock } from '../../../rack/access/cluster-lock.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';

/**
 * Runs `work` with Kubernetes requests sent directly to a control plane other than `going`, because the VIP may be what
 * is broken.
 */
export async function bypassVip<T>(rack: OpenRack, going: string, work: (rack: OpenRack) => Promise<T>): Promise<T> {
  const { cluster, options, ports, run } = rack;
  const others = options.rackFile.spec.machines.filter(({ name, role }) => role === 'controlplane' && name !== going);
  const [serving] = await findReadyApiServers(cluster, others, options.stop);
  if (serving === undefined) return work(rack);
  const kube: UseKube = (use) => cluster.kubeAt(serving, use);
  const { name = 'A computer', processes } = ports.host;
  const claim = clusterLock({ kube, clock: ports.clock, own: `${name} (run ${run})`, processes });
  try {
    return await work({ ...rack, cluster: { ...cluster, kube }, claim });
  } finally {
    await claim.release();
  }
}

/** Returns the control planes whose API server is ready at their own address. */
export async function findReadyApiServers(
  { kubeAt }: Pick<ClusterAccess, 'kubeAt'>,
  controlPlanes: readonly MachineSpec[],
  signal: AbortSignal,
): Promise<readonly MachineSpec[]> {
  const ready = await Promise.all(
    controlPlanes.map((entry) => kubeAt(entry, (client) => client.readyz(signal)).catch(() => false)),
  );
  return controlPlanes.filter((_, at) => ready[at]);
}
