import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { listPresent } from '../../talos/client/resources/typed-resources.ts';
import { resourceKinds } from '../../talos/index.ts';
import type { ClusterSecrets } from '../memory/secrets/cluster-secrets.ts';
import type { ClusterAccess } from './cluster-access.ts';
import { queryAny } from './query-any.ts';

/** The cluster's id, from the secrets or else from a control plane. `undefined` if neither is readable. */
export async function readClusterId(
  { machines }: Pick<RackSpec, 'machines'>,
  secrets: Pick<ClusterSecrets, 'read'>,
  talos: ClusterAccess['talos'],
): Promise<string | undefined> {
  const bundle = await secrets.read().catch(() => undefined);
  if (bundle !== undefined) return bundle.clusterId;
  const infos = await queryAny(
    machines.filter(({ role }) => role === 'controlplane'),
    (entry) => talos(entry, (client) => listPresent(client, resourceKinds.clusterInfos)),
  ).catch(() => []);
  return infos?.[0]?.spec.clusterId || undefined;
}
