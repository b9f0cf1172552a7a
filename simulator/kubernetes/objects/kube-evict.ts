import { dig, digText, type KubeObject } from '../../../cluster/kube/kube-object.ts';
import { KubeError } from './kube-status.ts';
import type { KubeStore } from './kube-store.ts';

const tooMany = (message: string) => new KubeError(429, 'TooManyRequests', message);

/**
 * Handles `POST …/pods/NAME/eviction`. A running pod is evicted only if the status of its PodDisruptionBudget allows a
 * disruption. A PodDisruptionBudget that the controller has not observed allows none.
 */
export function evictPod(store: KubeStore, pod: KubeObject): void {
  const { name, namespace = 'default' } = pod.metadata;
  // Pod status is often unset in the simulator, so a pod without a phase counts as Running.
  if (!['Pending', 'Succeeded', 'Failed'].includes(digText(pod, 'status', 'phase') ?? 'Running')) {
    const budget = store.all('policy/v1', 'PodDisruptionBudget', { namespace }).find((one) => covers(one, pod));
    if (budget !== undefined) consumeDisruption(store, budget);
  }
  store.delete(store.kind('v1', 'Pod'), namespace, name);
}

function consumeDisruption(store: KubeStore, budget: KubeObject): void {
  const of = (field: string) => Number(dig(budget, 'status', field) ?? 0);
  const { name, generation = 0 } = budget.metadata;
  if (of('observedGeneration') < generation) {
    throw tooMany(
      `Cannot evict pod as it would violate the pod's disruption budget. The disruption budget ${name} is still being processed by the server.`,
    );
  }
  if (of('disruptionsAllowed') < 1) {
    throw tooMany("Cannot evict pod as it would violate the pod's disruption budget.");
  }
  const status = dig(budget, 'status') as object;
  store.put({ ...budget, status: { ...status, disruptionsAllowed: of('disruptionsAllowed') - 1 } });
}

const covers = (budget: KubeObject, { metadata }: KubeObject): boolean =>
  Object.entries((dig(budget, 'spec', 'selector', 'matchLabels') ?? {}) as Record<string, string>).every(
    ([label, value]) => metadata.labels?.[label] === value,
  );
