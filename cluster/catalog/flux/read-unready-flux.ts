import type { LayerState } from '../../delivery/evaluate-platform.ts';
import { hostPodName } from '../../flux/flux-host-pod.ts';
import type { KubeClient } from '../../kube/kube-client.ts';
import { deploymentReadiness } from '../../kube/readiness.ts';
import { flux } from './flux.ts';

/**
 * Returns a status line for Flux while one of its controllers is not ready. The status of Flux objects is stale in that
 * case.
 */
export async function readUnreadyFlux(
  client: Pick<KubeClient, 'list'>,
  signal?: AbortSignal,
): Promise<readonly LayerState[]> {
  const names = [hostPodName, ...flux.watches.map(({ name }) => name)];
  const is = (await client.list('apps/v1', 'Deployment', flux.namespace.name, signal))
    .filter(({ metadata }) => names.includes(metadata.name))
    .map((one) => deploymentReadiness(one))
    .find((one) => one.kind !== 'ready');
  return is === undefined
    ? []
    : [{ id: flux.id, title: flux.title, state: is.kind === 'stalled' ? 'failed' : 'busy', says: is.reason }];
}
