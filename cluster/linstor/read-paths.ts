import { z } from 'zod';
import type { KubeClient } from '../kube/kube-client.ts';
import { findLinstor } from './find-linstor.ts';
import { replication } from './linstor-requests.ts';

export interface ReplicationPaths {
  /** Replication addresses by node name. */
  readonly addresses: ReadonlyMap<string, string>;
  /** Whether two nodes replicate over those addresses. */
  readonly hasPath: (one: string, other: string) => boolean;
}

const nodes = z.array(
  z.object({
    name: z.string(),
    net_interfaces: z.array(z.object({ name: z.string(), address: z.string() })).default([]),
  }),
);
const connections = z.array(
  z.object({ node_a: z.string(), node_b: z.string(), props: z.record(z.string(), z.string()).default({}) }),
);

/** Reads the replication interfaces and paths from LINSTOR. Throws the faults of `readStorage`. */
export async function readPaths(kube: KubeClient, signal?: AbortSignal): Promise<ReplicationPaths> {
  const linstor = await findLinstor(kube, signal);
  const [known = [], pairs = []] = await Promise.all([
    linstor?.get('/v1/nodes', nodes),
    linstor?.get('/v1/node-connections', connections),
  ]);
  const joined = new Set(
    pairs
      .filter(({ node_a, node_b, props }) =>
        [node_a, node_b].every((node) => props[`Paths/${replication}/${node}`] === replication),
      )
      .flatMap(({ node_a, node_b }) => [`${node_a} ${node_b}`, `${node_b} ${node_a}`]),
  );
  const addresses = known.flatMap(({ name, net_interfaces }) =>
    net_interfaces.filter((one) => one.name === replication).map(({ address }) => [name, address] as const),
  );
  return { addresses: new Map(addresses), hasPath: (one, other) => joined.has(`${one} ${other}`) };
}
