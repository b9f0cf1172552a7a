import type { DrbdStateByNode } from './plan-connections.ts';
import type { RepairDeps } from './repair-deps.ts';

/**
 * Queries DRBD once on each node and returns a lookup of the per-node state by resource. Throws the faults of
 * `NodeAgentClient`.
 */
export async function queryDrbdState(
  { agent }: Pick<RepairDeps, 'agent'>,
  nodes: readonly string[],
  signal: AbortSignal,
): Promise<(resource: string) => DrbdStateByNode> {
  const reported = await Promise.all(
    [...new Set(nodes)].map(async (node) => (await agent.listen(node, signal)).ends.map((end) => [node, end] as const)),
  );
  return (resource) => new Map(reported.flat().filter(([, end]) => end.resource === resource));
}
