import { usualPool } from '../../core/rack-spec/keys/storage.ts';
import { forPool } from '../../core/rack-spec/pools-of.ts';
import type { KubeClient } from '../kube/kube-client.ts';
import { dig, digList, digText } from '../kube/kube-object.ts';

const driver = 'linstor.csi.linbit.com';

/** How a volume is asked for. */
export interface VolumeClass {
  /** Of the StorageClass. */
  readonly name: string;
  /** So many nodes need a pool before LINSTOR makes one. */
  readonly copies: number;
  /** Nodes without a copy reach its volumes, too. */
  readonly isSeenEverywhere: boolean;
  /** Of its driver: each node with a pool runs it, so that nothing is fetched to try a volume. */
  readonly image: string;
}

/** The class by which workloads use a pool: `replicated`, or else the first one of LINSTOR. `undefined` when there is none yet. */
export async function findVolumeClass(
  kube: KubeClient,
  pool: string,
  signal?: AbortSignal,
): Promise<VolumeClass | undefined> {
  const [classes, deployments] = await Promise.all([
    kube.list('storage.k8s.io/v1', 'StorageClass', undefined, signal),
    kube.list('apps/v1', 'Deployment', undefined, signal),
  ]);
  const ours = classes.filter(
    (one) =>
      digText(one, 'provisioner') === driver &&
      (digText(one, 'parameters', `${driver}/storagePool`) ?? usualPool) === pool,
  );
  const chosen = ours.find(({ metadata }) => metadata.name === forPool('replicated', pool)) ?? ours[0];
  const controller = deployments.find(({ metadata }) => metadata.name === 'linstor-controller');
  const [container] = digList(controller, 'spec', 'template', 'spec', 'containers');
  const image = digText(container, 'image');
  if (chosen === undefined || image === undefined) return undefined;
  const parameter = (name: string) => dig(chosen, 'parameters', `${driver}/${name}`);
  return {
    ...{ name: chosen.metadata.name, image },
    copies: Number(parameter('autoPlace') ?? parameter('placementCount') ?? 1),
    isSeenEverywhere: parameter('allowRemoteVolumeAccess') !== 'false',
  };
}
