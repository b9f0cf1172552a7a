import type { KubeClient, KubeObject } from '../../cluster/index.ts';
import type { TalosObservation } from '../../core/machines/machine.ts';
import { systemName, systemOf } from '../../rack/machines/upgrade-target.ts';

/**
 * Node annotation that records the boot ID and Talos version a machine had when its upgrade started. A run that is
 * killed after that point never sees a fallback, and Talos keeps no trace of one; this annotation lets a run on another
 * computer detect it.
 */
export const upgradeStartedAnnotation = 'rackwright.dev/upgrade-begun';

const versionSuffix = (observation: TalosObservation) => ` runs ${systemName(systemOf(observation))}`;
const annotationValue = (observation: TalosObservation) => `boot ${observation.bootMark}${versionSuffix(observation)}`;

const setAnnotation = (client: KubeClient, name: string, text: string | null, signal: AbortSignal) =>
  client.change(
    // In a merge patch, `null` removes a field (RFC 7396).
    { apiVersion: 'v1', kind: 'Node', metadata: { name, annotations: { [upgradeStartedAnnotation]: text as string } } },
    signal,
  );

/** Sets the annotation. Call it before the new image is written. Does nothing if the machine has no Node object. */
export async function markUpgradeStarted(
  client: KubeClient,
  name: string,
  observation: TalosObservation,
  signal: AbortSignal,
): Promise<void> {
  if ((await client.get('v1', 'Node', name, undefined, signal)) === undefined) return;
  await setAnnotation(client, name, annotationValue(observation), signal);
}

/** Removes the annotation when the node is returned to service. */
export async function clearUpgradeStarted(client: KubeClient, name: string, signal: AbortSignal): Promise<void> {
  const node = await client.get('v1', 'Node', name, undefined, signal);
  if (node?.metadata.annotations?.[upgradeStartedAnnotation] !== undefined)
    await setAnnotation(client, name, null, signal);
}

/** Whether an upgrade was started during the machine's current boot. */
export const hasStartedInThisBoot = (node: KubeObject | undefined, observation: TalosObservation): boolean =>
  node?.metadata.annotations?.[upgradeStartedAnnotation] === annotationValue(observation);

/** Whether the machine has rebooted since its upgrade started and still runs the previous version. */
export function hasFallenBack(node: KubeObject | undefined, observation: TalosObservation): boolean {
  const mark = node?.metadata.annotations?.[upgradeStartedAnnotation];
  return mark !== undefined && mark.endsWith(versionSuffix(observation)) && mark !== annotationValue(observation);
}
