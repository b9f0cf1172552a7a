import { dig, type KubeClient } from '../../../cluster/index.ts';
import { ownersOf, type Pod } from './pod.ts';
import type { PodDisruptionBudget } from './pod-disruption-budget.ts';

interface Service {
  readonly apiVersion: string;
  /** The path, within its spec, of the replica count that applies to this pod. */
  readonly countPath: (pod: Pod) => readonly string[];
}

/** The kinds whose operator requires one available pod even if there is only one, so that no eviction ever succeeds. */
const services = new Map<string, Service>([
  [
    'RedisFailover',
    {
      apiVersion: 'databases.spotahome.com/v1',
      countPath: ({ metadata }) => [metadata.labels?.['app.kubernetes.io/component'] ?? '', 'replicas'],
    },
  ],
  ['EtcdCluster', { apiVersion: 'etcd-operator.cozystack.io/v1alpha2', countPath: () => ['replicas'] }],
]);

/** Whether one of those operators created this PodDisruptionBudget, and it covers a single pod at the moment. */
export const coversSingleServicePod = (budget: PodDisruptionBudget): boolean =>
  budget.status?.expectedPods === 1 && ownersOf(budget).some(({ kind }) => services.has(kind));

/**
 * Whether the pod is the only replica that its service is meant to have. The service's spec decides, because the last
 * surviving pod of a larger service looks the same to its PodDisruptionBudget.
 */
export async function isOnlyReplica(
  pod: Pod,
  budget: PodDisruptionBudget,
  client: KubeClient,
  signal: AbortSignal,
): Promise<boolean> {
  const [owner] = ownersOf(budget);
  const service = services.get(owner?.kind ?? '');
  if (owner === undefined || service === undefined || !coversSingleServicePod(budget)) return false;
  const object = await client.get(service.apiVersion, owner.kind, owner.name, budget.metadata.namespace, signal);
  return dig(object, 'spec', ...service.countPath(pod)) === 1;
}
