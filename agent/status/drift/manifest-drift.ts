import { connectKube, nameOf } from '../../../cluster/index.ts';
import type { Clock, Random } from '../../../core/ports.ts';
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
  const client = connectKube(await createAdminKubeconfig(secrets, request, ports));
  try {
    const { behind } = await inspectManifests(controlPlane, { talos, kube: (use) => use(client) }, signal);
    return behind.map((object) => ({
      part: 'kubernetes',
      what: nameOf(object),
      takes: 'apply',
      because: 'missing or different from the Talos bootstrap manifest',
    }));
  } finally {
    await client.close();
  }
}
