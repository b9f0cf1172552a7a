import { z } from 'zod';
import type { KubeClient } from '../kube/kube-client.ts';
import { findLinstor } from './find-linstor.ts';
import { nodesResponse, poolsResponse } from './linstor-responses.ts';
import { type StorageReading, storageReading } from './storage-reading.ts';

/** A disk that the node's satellite reports as empty. */
export interface FreeDisk {
  readonly path: string;
  readonly sizeBytes: number;
  /** Reported only by some versions, for some disks. */
  readonly serial?: string;
}

export interface NodeDisks extends Pick<StorageReading, 'nodes' | 'pools'> {
  /** The free disks of the requested node. It is queried only while online. */
  readonly free: readonly FreeDisk[];
}

const freeDisksResponse = z.array(z.object({ device: z.string(), size: z.int(), serial: z.string().optional() }));

/**
 * Reads the pools and a node's free disks; `undefined` if the cluster has no LINSTOR. Throws the faults of
 * `readStorage`.
 */
export async function readNodeDisks(
  kube: KubeClient,
  node: string,
  signal?: AbortSignal,
): Promise<NodeDisks | undefined> {
  const linstor = await findLinstor(kube, signal);
  if (linstor === undefined) return undefined;
  const { nodes, pools } = storageReading({
    nodes: await linstor.get('/v1/nodes', nodesResponse),
    pools: await linstor.get('/v1/view/storage-pools', poolsResponse),
    resources: [],
  });
  const isOnline = nodes.some(({ name, connection }) => name === node && connection === 'ONLINE');
  if (!isOnline) return { nodes, pools, free: [] };
  const free = await linstor.get(`/v1/physical-storage/${node}`, freeDisksResponse);
  return {
    nodes,
    pools,
    free: free.map(({ device: path, size: sizeBytes, serial }) => ({
      path,
      sizeBytes,
      ...(serial === undefined ? {} : { serial }),
    })),
  };
}
