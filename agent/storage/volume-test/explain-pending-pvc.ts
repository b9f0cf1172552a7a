import { digText, type KubeClient } from '../../../cluster/index.ts';
import type { VolumeTestObject } from './volume-test-objects.ts';

/** Explains a Pending PVC by its latest event; `undefined` once it is Bound. */
export async function explainPendingPvc(
  client: KubeClient,
  claim: VolumeTestObject,
  signal: AbortSignal,
): Promise<string | undefined> {
  const { apiVersion, kind, name, namespace } = claim;
  const now = await client.get(apiVersion, kind, name, namespace, signal);
  if (digText(now, 'status', 'phase') === 'Bound') return undefined;
  const events = await client.list('v1', 'Event', namespace, signal);
  const last = events
    .filter((event) => digText(event, 'involvedObject', 'name') === name)
    .toSorted((one, other) =>
      (digText(one, 'lastTimestamp') ?? '') < (digText(other, 'lastTimestamp') ?? '') ? -1 : 1,
    )
    .at(-1);
  return `PVC is Pending: ${digText(last, 'message') ?? 'no events'}`;
}
