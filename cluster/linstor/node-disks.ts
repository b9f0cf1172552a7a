import { z } from 'zod';
import type { KubeClient } from '../kube/kube-client.ts';
import { findLinstor } from './find-linstor.ts';
import { nodesAnswer, poolsAnswer } from './linstor-answers.ts';
import { type StorageReading, storageReading } from './storage-reading.ts';

/** A disk on which the satellite of a node finds nothing at all. */
export interface FreeDisk {
  readonly path: string;
  readonly sizeBytes: number;
  /** Told by some versions, of some disks. */
  readonly serial?: string;
}

export interface NodeDisks extends Pick<StorageReading, 'nodes' | 'pools'> {
  /** Of the one node, and only while it is online: otherwise it is not asked. */
  readonly free: readonly FreeDisk[];
}

const freeAnswer = z.array(z.object({ device: z.string(), size: z.int(), serial: z.string().optional() }));

/** What LINSTOR knows of a node's pools and could make one of; `undefined` when the cluster has no LINSTOR. Faults as of `readStorage`. */
export async function readNodeDisks(
  kube: KubeClient,
  node: string,
  signal?: AbortSignal,
): Promise<NodeDisks | undefined> {
  const linstor = await findLinstor(kube, signal);
  if (linstor === undefined) return undefined;
  const { nodes, pools } = storageReading({
    nodes: await linstor.ask('/v1/nodes', nodesAnswer),
    pools: await linstor.ask('/v1/view/storage-pools', poolsAnswer),
    resources: [],
  });
  const isOnline = nodes.some(({ name, connection }) => name === node && connection === 'ONLINE');
  if (!isOnline) return { nodes, pools, free: [] };
  const free = await linstor.ask(`/v1/physical-storage/${node}`, freeAnswer);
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
