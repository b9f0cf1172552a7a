import { isCordoned } from '../../../cluster/index.ts';
import type { RackPlan } from './rack-plans.ts';

/**
 * An earlier run has backed up, let the volumes go and switched off the workers, so that nobody is left who could tell of volumes. Workers
 * may be off for other reasons: only that run has also cordoned every node of the rack.
 */
export async function isQuiet(
  { workers, controlPlanes, kube }: Omit<RackPlan, 'clock'>,
  signal: AbortSignal,
): Promise<boolean> {
  const states = await Promise.all(workers.map(({ power }) => power.status(signal).catch(() => 'unknown')));
  if (states.length === 0 || states.some((state) => state !== 'off')) return false;
  const names = new Set([...workers, ...controlPlanes].map(({ entry }) => entry.name));
  const nodes = await kube((client) => client.list('v1', 'Node', undefined, signal));
  return nodes.every((node) => isCordoned(node) || !names.has(node.metadata.name));
}
