import { connectKube, type KubeClient, nameOf } from '../../../cluster/index.ts';
import { faultFrom } from '../../../core/fault.ts';
import type { Clock, Random } from '../../../core/ports.ts';
import { apiEndpoint } from '../../../core/rack-spec/rack-network.ts';
import type { MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { ClusterAccess } from '../../../rack/access/cluster-access.ts';
import { createAdminKubeconfig, type TalosSecrets } from '../../../talos/index.ts';
import type { Difference } from './difference.ts';
import { inspectManifests } from './inspect-manifests.ts';

/** Compares the bootstrap objects in the cluster with the manifests that this control plane renders. */
export async function readManifestDrift(
  controlPlane: MachineSpec,
  { spec, secrets, talos }: { readonly spec: RackSpec; readonly secrets: TalosSecrets } & Pick<ClusterAccess, 'talos'>,
  ports: { readonly clock: Clock; readonly random: Random },
  signal: AbortSignal,
): Promise<readonly Difference[]> {
  const request = { cluster: spec.name, endpoint: `https://${controlPlane.address}:6443`, hours: 1 };
  const kubeconfig = await createAdminKubeconfig(secrets, request, ports);
  const clients = [connectKube(kubeconfig), connectKube(kubeconfig, apiEndpoint(spec))] as const;
  const inspect = (client: KubeClient) => inspectManifests(controlPlane, { talos, kube: (use) => use(client) }, signal);
  try {
    const { behind } = await inspect(clients[0]).catch((thrown: unknown) => {
      // This computer may reach the API only through a load balancer.
      if (faultFrom(thrown).code !== 'kube/unreachable') throw thrown;
      return inspect(clients[1]);
    });
    return behind.map((object) => ({
      part: 'kubernetes',
      what: nameOf(object),
      takes: 'apply',
      because: 'missing or different from the Talos bootstrap manifest',
    }));
  } finally {
    await Promise.all(clients.map((client) => client.close()));
  }
}
