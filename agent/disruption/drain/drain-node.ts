import { dig, type KubeClient, type KubeObject, volumesOn } from '../../../cluster/index.ts';
import { defineFault, faultFrom } from '../../../core/fault.ts';
import { blocked, done, type Step, todo } from '../../../core/plan/step.ts';
import { type Millis, minutes } from '../../../core/values/millis.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import { type Budget, covers, describeHold, holding } from './budget.ts';
import { mustLeave, type Pod, podName } from './pod.ts';

const held = defineFault<{ holds: readonly string[] }>('agent/pods-held', {
  kind: 'environment',
  title: ({ holds }) => holds.join('; '),
  state: () => 'The machine was not taken down. Its other pods were asked to go.',
  remedy: () => 'Have more of them run elsewhere, or ask the owner of the budget.',
});

const tooManyBudgets = defineFault<{ pod: string; budgets: readonly string[] }>('agent/too-many-budgets', {
  kind: 'operator',
  exitCode: 3,
  title: ({ pod, budgets }) => `${pod} has several disruption budgets: ${budgets.join(', ')}`,
  state: () => 'Kubernetes evicts no such pod, however long one waits. Its machine was not taken down.',
  remedy: () => 'Leave it one of them, and run the same command again.',
});

/** Databases that hand over to another replica need longer than the five minutes that are usual. */
const patience: Millis = minutes(30);

export const drainStepId = (name: string) => `drain/${name}`;

/**
 * The pods of the node are gone, and the volumes that they used are free for others; those of DaemonSets and of the machine itself stay
 * with it.
 */
export function drainNode(name: string, kube: UseKube, after: readonly string[]): Step {
  const podsOn = async (client: KubeClient, signal: AbortSignal) =>
    ((await client.podsOn(name, signal)) as readonly Pod[]).filter((pod) => mustLeave(pod, name));
  const budgetsOf = async (client: KubeClient, signal: AbortSignal) =>
    (await client.list('policy/v1', 'PodDisruptionBudget', undefined, signal)) as readonly Budget[];
  /** Asking again before anything has changed gets the same answer, and costs a record of the journal each time. */
  let refusal: string | undefined;
  return {
    id: drainStepId(name),
    title: `Pods leave ${name}`,
    machine: name,
    after,
    timeout: patience,
    check: (_past, signal) =>
      kube(async (client) => {
        const pods = await podsOn(client, signal);
        if (pods.length === 0) {
          const volumes = await volumesInUse(client, name, signal);
          return volumes.length === 0 ? done : blocked(`waits for ${volumes.join(', ')} to be detached`);
        }
        const staying = pods.filter(({ metadata }) => metadata['deletionTimestamp'] === undefined);
        if (staying.length === 0) return blocked(`waits for ${pods.map(podName).join(', ')} to end`);
        if (refusal !== undefined) {
          const budgets = await budgetsOf(client, signal);
          if (standOf(staying, budgets) === refusal) return blocked(holdsOf(staying, budgets).join('; '));
        }
        return todo(`${staying.map(podName).join(', ')} are on it`);
      }),
    apply: (_found, signal) =>
      kube(async (client) => {
        // One after another: each eviction counts against the same disruption budgets. One that a budget holds back for now must
        // not hold back the others.
        refusal = undefined;
        const refused: { readonly pod: Pod; readonly why: unknown }[] = [];
        for (const pod of await podsOn(client, signal)) {
          const { metadata } = pod;
          await client
            .evict(metadata.name, metadata.namespace ?? 'default', signal)
            .catch((why: unknown) => refused.push({ pod, why }));
        }
        const [first] = refused;
        if (first === undefined) return;
        const budgets = await budgetsOf(client, signal);
        for (const { pod } of refused) {
          const several = budgets.filter((budget) => covers(budget, pod)).map(podName);
          if (several.length > 1) throw tooManyBudgets({ pod: podName(pod), budgets: several });
        }
        const pods = refused.map(({ pod }) => pod);
        if (pods.every((pod) => holding(budgets, pod).length > 0)) refusal = standOf(pods, budgets);
        const holds = holdsOf(pods, budgets);
        throw holds.length === 0 ? faultFrom(first.why) : held({ holds }, { cause: first.why });
      }),
  };
}

const holdsOf = (pods: readonly Pod[], budgets: readonly Budget[]): readonly string[] =>
  pods.flatMap((pod) => holding(budgets, pod).map((budget) => describeHold(budget, pod)));

/** All by which an API server decides whether these pods may go. */
const standOf = (pods: readonly Pod[], budgets: readonly Budget[]): string =>
  JSON.stringify(pods.map((pod) => [pod, budgets.filter((budget) => covers(budget, pod))]));

/** What is still attached for pods that have left; what DaemonSets use stays. */
export async function volumesInUse(client: KubeClient, name: string, signal: AbortSignal): Promise<readonly string[]> {
  const attached = await volumesOn(client, name, signal);
  if (attached.length === 0) return [];
  const pods = (await client.podsOn(name, signal)) as readonly Pod[];
  const claims = new Set(
    pods.flatMap(({ metadata, spec }) =>
      (spec?.volumes ?? []).map(({ persistentVolumeClaim: claim }) => `${metadata.namespace}/${claim?.claimName}`),
    ),
  );
  const volumes = await client.list('v1', 'PersistentVolume', undefined, signal);
  const claimOf = (volume: KubeObject | undefined) =>
    `${String(dig(volume, 'spec', 'claimRef', 'namespace'))}/${String(dig(volume, 'spec', 'claimRef', 'name'))}`;
  return attached.filter((one) => !claims.has(claimOf(volumes.find(({ metadata }) => metadata.name === one))));
}
