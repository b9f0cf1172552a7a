import { dig, digText, type KubeObject } from '../../../cluster/index.ts';
import { needsEviction, ownersOf, type Pod, podName, toleratesCordon } from './pod.ts';
import { blockingBudgets, type PodDisruptionBudget } from './pod-disruption-budget.ts';
import { coversSingleServicePod } from './single-replica-service.ts';

export interface Workloads {
  readonly pods: readonly Pod[];
  readonly budgets: readonly PodDisruptionBudget[];
  readonly volumes: readonly KubeObject[];
}

/** Describes how draining these nodes disrupts workloads, one sentence per kind of disruption, most severe first. */
export function evictionWarnings({ pods, budgets, volumes }: Workloads, nodes: readonly string[]): readonly string[] {
  const podsOn = Map.groupBy(pods, ({ spec }) => spec?.nodeName);
  const moving = nodes.flatMap((node) => (podsOn.get(node) ?? []).filter((pod) => needsEviction(pod, node)));
  const replicas = Map.groupBy(pods, (pod) => ownersOf(pod)[0]?.uid);
  const isOwnerless = (pod: Pod) => ownersOf(pod).length === 0;
  const usesLocalVolume = (pod: Pod) =>
    claimsOf(pod).some((claim) => volumes.some((one) => isLocal(one) && isBoundTo(one, claim)));
  const isSingleReplica = (pod: Pod) => {
    const uid = ownersOf(pod)[0]?.uid;
    return uid !== undefined && replicas.get(uid)?.length === 1;
  };
  const usesEmptyDir = (pod: Pod) => pod.spec?.volumes?.some(({ emptyDir }) => emptyDir !== undefined) ?? false;
  const rows: readonly (readonly [fits: (pod: Pod) => boolean, says: string])[] = [
    [isOwnerless, 'have no controller and will be deleted permanently'],
    [usesLocalVolume, 'use a local volume and are unavailable while their node is down'],
    [
      (pod) => blockingBudgets(budgets, pod).some(coversSingleServicePod),
      'are the only pod of a Redis or etcd service, and are deleted despite their PodDisruptionBudget if it has one replica',
    ],
    [
      (pod) => blockingBudgets(budgets, pod).some((budget) => !coversSingleServicePod(budget)),
      'are currently blocked by a PodDisruptionBudget, which delays the drain',
    ],
    [toleratesCordon, 'tolerate the cordon, so they may return to their node and stop with it'],
    [isSingleReplica, 'have a single replica and are unavailable while they are rescheduled'],
    [usesEmptyDir, 'will lose their emptyDir data'],
  ];
  return rows.flatMap(([fits, message]) => {
    const some = moving.filter(fits).map(podName);
    return some.length === 0 ? [] : [`Pods that ${message}: ${listOf(some)}.`];
  });
}

const claimsOf = (pod: Pod): readonly string[] =>
  (pod.spec?.volumes ?? []).flatMap(({ persistentVolumeClaim: claim }) =>
    claim === undefined ? [] : [`${pod.metadata.namespace ?? 'default'}/${claim.claimName}`],
  );

const isLocal = (volume: KubeObject): boolean =>
  dig(volume, 'spec', 'local') !== undefined || dig(volume, 'spec', 'hostPath') !== undefined;

const isBoundTo = (volume: KubeObject, claim: string): boolean =>
  `${digText(volume, 'spec', 'claimRef', 'namespace') ?? ''}/${digText(volume, 'spec', 'claimRef', 'name') ?? ''}` ===
  claim;

const maxListed = 5;
const listOf = (names: readonly string[]) =>
  names.length <= maxListed
    ? names.join(', ')
    : `${names.slice(0, maxListed).join(', ')} and ${names.length - maxListed} more`;
