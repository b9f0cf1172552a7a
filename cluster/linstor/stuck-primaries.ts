import type { Replica } from '../../core/storage/replica.ts';
import type { KubeClient } from '../kube/kube-client.ts';
import { digList, digText, type KubeObject } from '../kube/kube-object.ts';
import { readStorage } from './read-storage.ts';
import type { StorageReading } from './storage-reading.ts';

const keyOf = ({ resource, node }: Pick<Replica, 'resource' | 'node'>): string => `${resource} ${node}`;

/**
 * Marks the replicas that are Primary on a node to which Kubernetes has not attached their volume. LINSTOR promotes a
 * new volume for mkfs and demotes it only once, which fails while Talos probes the device (LINBIT/linstor-server#493).
 * No other node can then mount it.
 */
export async function markStuckPrimaries(
  kube: KubeClient,
  reading: StorageReading,
  signal?: AbortSignal,
): Promise<StorageReading> {
  const primaries = reading.replicas.filter(({ isPrimary }) => isPrimary);
  if (primaries.length === 0) return reading;
  const [volumes, attachments] = await Promise.all([
    kube.list('v1', 'PersistentVolume', undefined, signal),
    kube.list('storage.k8s.io/v1', 'VolumeAttachment', undefined, signal),
  ]);
  const resourceOf = new Map(
    volumes.filter(isAttachedToBeUsed).map((one) => [one.metadata.name, digText(one, 'spec', 'csi', 'volumeHandle')]),
  );
  const known = new Set(resourceOf.values());
  const attached = new Set(
    attachments.map((one) =>
      keyOf({
        resource: resourceOf.get(digText(one, 'spec', 'source', 'persistentVolumeName') ?? '') ?? '',
        node: digText(one, 'spec', 'nodeName') ?? '',
      }),
    ),
  );
  const suspects = new Set(primaries.filter((one) => known.has(one.resource) && !attached.has(keyOf(one))).map(keyOf));
  if (suspects.size === 0) return reading;
  // A pod may have released its volume between the two reads.
  const now = (await readStorage(kube, signal)) ?? reading;
  return {
    ...now,
    replicas: now.replicas.map((one) =>
      one.isPrimary && suspects.has(keyOf(one)) ? { ...one, isStuckPrimary: true } : one,
    ),
  };
}

/** Excludes ReadWriteMany filesystems, which are Primary wherever their NFS server runs. */
const isAttachedToBeUsed = (volume: KubeObject): boolean =>
  digText(volume, 'spec', 'csi', 'driver') === 'linstor.csi.linbit.com' &&
  (digText(volume, 'spec', 'volumeMode') === 'Block' ||
    !digList(volume, 'spec', 'accessModes').includes('ReadWriteMany'));
