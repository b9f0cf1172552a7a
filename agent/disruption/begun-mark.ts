import type { KubeClient, KubeObject } from '../../cluster/index.ts';
import type { TalosObservation } from '../../core/machines/machine.ts';
import { systemName, systemOf } from '../../rack/machines/upgrade-target.ts';

/**
 * The boot and the system that a machine had when it was told to take a new one. Whoever is killed after that never sees it fall back,
 * and Talos keeps no trace of it: by this mark another computer does.
 */
export const begunMark = 'rackwright.dev/upgrade-begun';

const runs = (observation: TalosObservation) => ` runs ${systemName(systemOf(observation))}`;
const markOf = (observation: TalosObservation) => `boot ${observation.bootMark}${runs(observation)}`;

const setMark = (client: KubeClient, name: string, text: string | null, signal: AbortSignal) =>
  client.change(
    // In a merge patch `null` takes a field away (RFC 7396).
    { apiVersion: 'v1', kind: 'Node', metadata: { name, annotations: { [begunMark]: text as string } } },
    signal,
  );

/** Before its new system is written. A machine that is no node has no place for it. */
export async function markBegun(
  client: KubeClient,
  name: string,
  observation: TalosObservation,
  signal: AbortSignal,
): Promise<void> {
  if ((await client.get('v1', 'Node', name, undefined, signal)) === undefined) return;
  await setMark(client, name, markOf(observation), signal);
}

/** When it is given back to the cluster. */
export async function unmarkBegun(client: KubeClient, name: string, signal: AbortSignal): Promise<void> {
  const node = await client.get('v1', 'Node', name, undefined, signal);
  if (node?.metadata.annotations?.[begunMark] !== undefined) await setMark(client, name, null, signal);
}

/** It has booted since it was told to take a new system, and runs the old one. */
export function hasFallenBack(node: KubeObject | undefined, observation: TalosObservation): boolean {
  const mark = node?.metadata.annotations?.[begunMark];
  return mark !== undefined && mark.endsWith(runs(observation)) && mark !== markOf(observation);
}
