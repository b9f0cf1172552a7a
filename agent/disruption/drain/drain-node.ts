import { dig, type KubeClient, type KubeObject, volumesOn } from '../../../cluster/index.ts';
import { defineFault, faultFrom } from '../../../core/fault.ts';
import { blocked, done, type Step, todo } from '../../../core/plan/step.ts';
import { type Millis, minutes } from '../../../core/values/millis.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import { evacuatingPods } from './live-migration.ts';
import { needsEviction, ownersOf, type Pod, podName, toleratesCordon, volumeClaimsOf } from './pod.ts';
import {
  blockingBudgets,
  describeBlockedEviction,
  type PodDisruptionBudget,
  selectsPod,
} from './pod-disruption-budget.ts';
import { isOnlyReplica } from './single-replica-service.ts';

const evictionBlocked = defineFault<{ holds: readonly string[] }>('agent/pods-held', {
  kind: 'environment',
  title: ({ holds }) => holds.join('; '),
  state: () => 'The machine was not shut down. Eviction of its other pods was requested.',
  remedy: () => 'Run more replicas on other nodes, or contact the owner of the PodDisruptionBudget.',
});

const tooManyBudgets = defineFault<{ pod: string; budgets: readonly string[] }>('agent/too-many-budgets', {
  kind: 'operator',
  exitCode: 3,
  title: ({ pod, budgets }) => `Pod ${pod} is selected by more than one PodDisruptionBudget: ${budgets.join(', ')}`,
  state: () => 'Kubernetes never evicts such a pod. Its machine was not shut down.',
  remedy: () => 'Make sure that only one PodDisruptionBudget selects the pod, then run the same command again.',
});

/**
 * The drain timeout. It is longer than the usual five minutes because databases need time to fail over to another
 * replica.
 */
const drainTimeout: Millis = minutes(30);

export const drainStepId = (name: string) => `drain/${name}`;

/**
 * Drains the node: evicts its pods and waits until their volumes are detached. DaemonSet pods and static pods stay, and
 * so do pods that arrive despite the cordon, because each eviction would only bring another.
 */
export function drainNode(name: string, kube: UseKube, after: readonly string[]): Step {
  /** The pods that were on the node at the first eviction. */
  let original: readonly Pod[] | undefined;
  const podsOn = async (client: KubeClient, signal: AbortSignal) =>
    ((await client.podsOn(name, signal)) as readonly Pod[]).filter(
      (pod) => needsEviction(pod, name) && (original === undefined || !ignoresCordon(pod, original)),
    );
  const budgetsOf = async (client: KubeClient, signal: AbortSignal) =>
    (await client.list('policy/v1', 'PodDisruptionBudget', undefined, signal)) as readonly PodDisruptionBudget[];
  /**
   * The state in which evictions were last refused. Retrying before it changes gives the same answer and adds a journal
   * record each time.
   */
  let refusedState: string | undefined;
  return {
    id: drainStepId(name),
    title: `Drain ${name}`,
    machine: name,
    after,
    timeout: drainTimeout,
    check: (_past, signal) =>
      kube(async (client) => {
        const pods = await podsOn(client, signal);
        if (pods.length === 0) {
          const volumes = await volumesInUse(client, name, signal);
          return volumes.length === 0 ? done : blocked(`waiting for ${volumes.join(', ')} to be detached`);
        }
        const running = pods.filter(({ metadata }) => metadata['deletionTimestamp'] === undefined);
        const migrating = await evacuatingPods(running, client, signal);
        const remaining = running.filter((pod) => !migrating.includes(pod));
        if (remaining.length === 0 && migrating.length > 0)
          return blocked(`waiting for the live migration of ${migrating.map(podName).join(', ')}`);
        if (remaining.length === 0) return blocked(`waiting for ${pods.map(podName).join(', ')} to terminate`);
        if (refusedState !== undefined) {
          const budgets = await budgetsOf(client, signal);
          if (evictionStateKey(remaining, budgets) === refusedState)
            return blocked(describeBlockedEvictions(remaining, budgets).join('; '));
        }
        return todo(`pods to evict: ${remaining.map(podName).join(', ')}`);
      }),
    apply: (_found, signal) =>
      kube(async (client) => {
        // Evict sequentially, because the evictions count against the same PodDisruptionBudgets. A blocked pod must not
        // delay the others.
        refusedState = undefined;
        const refused: { readonly pod: Pod; readonly why: unknown }[] = [];
        const present = await podsOn(client, signal);
        original ??= present;
        for (const pod of present) {
          const { metadata } = pod;
          await client
            .evict(metadata.name, metadata.namespace ?? 'default', signal)
            .catch((why: unknown) => refused.push({ pod, why }));
        }
        if (refused.length === 0) return;
        const budgets = await budgetsOf(client, signal);
        const pods = await resolveRefusals(
          refused.map(({ pod }) => pod),
          budgets,
          client,
          signal,
        );
        const first = refused.find(({ pod }) => pods.includes(pod));
        if (first === undefined) return;
        if (pods.every((pod) => blockingBudgets(budgets, pod).length > 0))
          refusedState = evictionStateKey(pods, budgets);
        const holds = describeBlockedEvictions(pods, budgets);
        throw holds.length === 0 ? faultFrom(first.why) : evictionBlocked({ holds }, { cause: first.why });
      }),
  };
}

/** Deletes the refused pods that could never be evicted, and returns those that neither migrate nor were deleted. */
async function resolveRefusals(
  refused: readonly Pod[],
  budgets: readonly PodDisruptionBudget[],
  client: KubeClient,
  signal: AbortSignal,
): Promise<readonly Pod[]> {
  const migrating = await evacuatingPods(refused, client, signal);
  const held: Pod[] = [];
  for (const pod of refused.filter((one) => !migrating.includes(one))) {
    const selecting = budgets.filter((budget) => selectsPod(budget, pod));
    if (selecting.length > 1) throw tooManyBudgets({ pod: podName(pod), budgets: selecting.map(podName) });
    const [budget] = blockingBudgets(selecting, pod);
    if (budget !== undefined && (await isOnlyReplica(pod, budget, client, signal)))
      await client.delete('v1', 'Pod', pod.metadata.name, pod.metadata.namespace, signal);
    else held.push(pod);
  }
  return held;
}

/** Whether the pod is new, and tolerates the cordon or replaces an evicted pod (which is then pinned by `nodeName`). */
function ignoresCordon(pod: Pod, original: readonly Pod[]): boolean {
  if (original.some((one) => podName(one) === podName(pod) && one.metadata['uid'] === pod.metadata['uid']))
    return false;
  const owner = ownersOf(pod)[0]?.uid;
  return toleratesCordon(pod) || (owner !== undefined && original.some((one) => ownersOf(one)[0]?.uid === owner));
}

const describeBlockedEvictions = (pods: readonly Pod[], budgets: readonly PodDisruptionBudget[]): readonly string[] =>
  pods.flatMap((pod) => blockingBudgets(budgets, pod).map((budget) => describeBlockedEviction(budget, pod)));

/** Serializes everything that the API server uses to decide on the eviction of these pods. */
const evictionStateKey = (pods: readonly Pod[], budgets: readonly PodDisruptionBudget[]): string =>
  JSON.stringify(pods.map((pod) => [pod, budgets.filter((budget) => selectsPod(budget, pod))]));

/**
 * Lists the volumes that are still attached to the node although their pods have left. Volumes of remaining (DaemonSet)
 * pods are excluded.
 */
export async function volumesInUse(client: KubeClient, name: string, signal: AbortSignal): Promise<readonly string[]> {
  const attached = await volumesOn(client, name, signal);
  if (attached.length === 0) return [];
  const pods = (await client.podsOn(name, signal)) as readonly Pod[];
  const claims = new Set(pods.flatMap(volumeClaimsOf));
  const volumes = await client.list('v1', 'PersistentVolume', undefined, signal);
  const claimOf = (volume: KubeObject | undefined) =>
    `${String(dig(volume, 'spec', 'claimRef', 'namespace'))}/${String(dig(volume, 'spec', 'claimRef', 'name'))}`;
  return attached.filter((one) => !claims.has(claimOf(volumes.find(({ metadata }) => metadata.name === one))));
}
