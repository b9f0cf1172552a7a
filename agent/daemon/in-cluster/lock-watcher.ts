import { digText } from '../../../cluster/index.ts';
import type { Clock } from '../../../core/ports.ts';
import { type Millis, seconds } from '../../../core/values/millis.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import { leaseRef } from '../../../rack/access/cluster-lock.ts';

/** Returns a function that names the holder of the cluster lock, unless it has stopped renewing. */
export function lockWatcher(
  kube: UseKube,
  clock: Pick<Clock, 'monotonic'>,
  signal: AbortSignal,
): () => Promise<string | undefined> {
  const { apiVersion, kind, metadata } = leaseRef;
  let seen: { readonly renewed: string | undefined; readonly at: Millis } | undefined;
  return async () => {
    const lease = await kube((client) => client.get(apiVersion, kind, metadata.name, metadata.namespace, signal));
    const renewed = digText(lease, 'spec', 'renewTime');
    if (seen === undefined || seen.renewed !== renewed) seen = { renewed, at: clock.monotonic() };
    return clock.monotonic() - seen.at < seconds(30) ? digText(lease, 'spec', 'holderIdentity') : undefined;
  };
}
