import type { OpenHttp } from '../../../core/ports.ts';
import { registryUrlAt } from '../../../core/rack-spec/air-gap.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { ClusterSecrets } from '../../../rack/index.ts';
import { registryPublicKeyOf } from '../../../talos/index.ts';
import type { Catalog } from './catalog.ts';
import { type PeerStatus, type Reading, readPeerCatalog, readPeerStatus } from './peer-protocol.ts';

export interface RegistryAccess {
  readonly spec: RackSpec;
  readonly secrets: Pick<ClusterSecrets, 'read' | 'path'>;
  readonly openHttp: OpenHttp;
}

export interface Registries {
  readonly replicas: readonly { readonly machine: string; readonly status: Reading<PeerStatus> }[];
  /** The newest catalog that a control plane holds. */
  readonly catalog: Catalog | undefined;
}

/** Reads the registry of every control plane. Before the cluster has secrets there are none. */
export async function readRegistries(
  { spec, secrets, openHttp }: RegistryAccess,
  signal: AbortSignal,
): Promise<Registries> {
  const keys = await secrets.read();
  const readReplica = async (address: string): Promise<{ status: Reading<PeerStatus>; catalog?: Catalog }> => {
    if (keys === undefined) return { status: { why: 'the cluster is not installed' } };
    const url = registryUrlAt(address, spec);
    const status = await readPeerStatus(url, openHttp, signal);
    if ('why' in status || status.generation === 0) return { status };
    const catalog = await readPeerCatalog(url, registryPublicKeyOf(keys), openHttp, signal);
    return 'why' in catalog ? { status: catalog } : { status: { ...status, generation: catalog.generation }, catalog };
  };
  const controlPlanes = spec.machines.filter(({ role }) => role === 'controlplane');
  const replicas = await Promise.all(
    controlPlanes.map(async ({ name, address }) => ({ machine: name, ...(await readReplica(address)) })),
  );
  const [catalog] = replicas
    .flatMap((one) => one.catalog ?? [])
    .toSorted((one, other) => other.generation - one.generation);
  return { replicas, catalog };
}
