import type { Ends } from './plan-links.ts';
import type { RepairDeps } from './repair-deps.ts';

/**
 * Queries DRBD once on each node and returns a lookup of the per-node state by resource. Throws the faults of
 * `NodeAgent`.
 */
export async function hearEnds(
  { agent }: Pick<RepairDeps, 'agent'>,
  nodes: readonly string[],
  signal: AbortSignal,
): Promise<(resource: string) => Ends> {
  const heard = await Promise.all(
    [...new Set(nodes)].map(async (node) => (await agent.listen(node, signal)).ends.map((end) => [node, end] as const)),
  );
  return (resource) => new Map(heard.flat().filter(([, end]) => end.resource === resource));
}
