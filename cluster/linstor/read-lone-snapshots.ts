import { z } from 'zod';
import type { KubeClient } from '../kube/kube-client.ts';
import { findLinstor } from './find-linstor.ts';

const words = z.array(z.string()).default([]);
const snapshots = z.array(z.object({ name: z.string(), resource_name: z.string(), nodes: words, flags: words }));

/**
 * Lists the snapshots that exist only on this node, as `VOLUME/SNAPSHOT`. A snapshot does not move with its volume.
 * Throws the faults of `readStorage`.
 */
export async function readLoneSnapshots(
  kube: KubeClient,
  node: string,
  signal?: AbortSignal,
): Promise<readonly string[]> {
  const all = (await (await findLinstor(kube, signal))?.get('/v1/view/snapshots', snapshots)) ?? [];
  return (
    all
      // A snapshot that was deleted while the node was offline remains only there, pending deletion.
      .filter(({ flags }) => !flags.includes('DELETE'))
      .filter(({ nodes }) => nodes.length === 1 && nodes[0] === node)
      .map(({ name, resource_name: volume }) => `${volume}/${name}`)
  );
}
