import { defaultPool } from '../../core/rack-spec/keys/storage.ts';
import { forPool } from '../../core/rack-spec/pools-of.ts';
import type { KubeClient } from '../kube/kube-client.ts';
import { dig, digList, digText } from '../kube/kube-object.ts';

const driver = 'linstor.csi.linbit.com';

/** A StorageClass and what is needed to test it. */
export interface VolumeClass {
  /** The StorageClass name. */
  readonly name: string;
  /** The number of nodes that need the pool before LINSTOR creates a volume. */
  readonly copies: number;
  /** Nodes without a replica can also access its volumes. */
  readonly allowsRemoteAccess: boolean;
  /** The driver image. Every node with a pool already has it, so the volume test pulls nothing. */
  readonly image: string;
}

/**
 * Finds the StorageClass of a pool: `replicated`, or else the first LINSTOR class. `undefined` if there is none yet.
 */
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
      (digText(one, 'parameters', `${driver}/storagePool`) ?? defaultPool) === pool,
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
    allowsRemoteAccess: parameter('allowRemoteVolumeAccess') !== 'false',
  };
}
