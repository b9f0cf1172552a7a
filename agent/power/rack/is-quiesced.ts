import { isCordoned } from '../../../cluster/index.ts';
import type { RackPlan } from './rack-plans.ts';

/**
 * Whether an earlier run has already backed up, released the volumes and powered off the workers, so that volume state
 * can no longer be queried. Workers may be off for other reasons, but only such a run has also cordoned every node.
 */
export async function isQuiesced(
  { workers, controlPlanes, kube }: Omit<RackPlan, 'clock'>,
  signal: AbortSignal,
): Promise<boolean> {
  const states = await Promise.all(workers.map(({ power }) => power.status(signal).catch(() => 'unknown')));
  if (states.length === 0 || states.some((state) => state !== 'off')) return false;
  const names = new Set([...workers, ...controlPlanes].map(({ entry }) => entry.name));
  const nodes = await kube((client) => client.list('v1', 'Node', undefined, signal));
  return nodes.every((node) => isCordoned(node) || !names.has(node.metadata.name));
}
