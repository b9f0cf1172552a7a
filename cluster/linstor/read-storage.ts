import type { KubeClient } from '../kube/kube-client.ts';
import { findLinstor } from './find-linstor.ts';
import { nodesResponse, poolsResponse, resourcesResponse } from './linstor-responses.ts';
import { type StorageReading, storageReading } from './storage-reading.ts';

/**
 * Reads the current nodes, pools and resources from the LINSTOR controller; `undefined` if the cluster has no LINSTOR.
 * Faults: `kube/linstor-unreadable` and those of the Kubernetes API.
 */
export async function readStorage(kube: KubeClient, signal?: AbortSignal): Promise<StorageReading | undefined> {
  const linstor = await findLinstor(kube, signal);
  if (linstor === undefined) return undefined;
  // Never use `cached=true`, which returns stale state.
  const [nodes, pools, resources] = await Promise.all([
    linstor.get('/v1/nodes', nodesResponse),
    linstor.get('/v1/view/storage-pools', poolsResponse),
    linstor.get('/v1/view/resources', resourcesResponse),
  ]);
  return storageReading({ nodes, pools, resources });
}
