import { dig, digList, type KubeClient } from '../../../cluster/index.ts';
import { blocked, done, type Step, todo } from '../../../core/plan/step.ts';
import { type Millis, minutes } from '../../../core/values/millis.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import { volumesInUse } from '../../disruption/drain/drain-node.ts';
import { needsEviction, ownersOf, type Pod, podName } from '../../disruption/drain/pod.ts';

/** Allows time for databases to flush to disk. */
const releaseTimeout: Millis = minutes(30);

/**
 * Step that stops all pods with volumes and waits for the volumes to detach, so that no replica falls behind as
 * machines power off one by one. Pods are deleted, not evicted, because a PodDisruptionBudget assumes that the cluster
 * keeps running. Their replacements stay Pending until the nodes are uncordoned.
 */
export function releaseVolumes(
  names: readonly string[],
  { kube, after }: { readonly kube: UseKube; readonly after: readonly string[] },
): Step {
  return {
    id: 'release-volumes',
    title: 'Delete pods that use volumes',
    after,
    timeout: releaseTimeout,
    check: (_past, signal) =>
      kube(async (client) => {
        const pods = await listPodsWithVolumes(client, names, signal);
        const staying = pods.filter(({ metadata }) => metadata['deletionTimestamp'] === undefined);
        if (staying.length > 0) return todo(`pods using volumes: ${staying.map(podName).join(', ')}`);
        if (pods.length > 0) return blocked(`waiting for ${pods.map(podName).join(', ')} to terminate`);
        const attached = await Promise.all(names.map((name) => volumesInUse(client, name, signal)));
        return attached.flat().length === 0
          ? done
          : blocked(`waiting for ${attached.flat().join(', ')} to be detached`);
      }),
    apply: (_found, signal) =>
      kube(async (client) => {
        for (const { metadata } of await listPodsWithVolumes(client, names, signal))
          await client.delete('v1', 'Pod', metadata.name, metadata.namespace, signal);
      }),
  };
}

/** Describes what is lost for good when the pods with volumes on these nodes are deleted. Every pod is named. */
export async function describePodLosses(
  client: KubeClient,
  names: readonly string[],
  signal: AbortSignal,
): Promise<readonly string[]> {
  const pods = await listPodsWithVolumes(client, names, signal);
  const losses: readonly (readonly [string, readonly Pod[]])[] = [
    ['have no controller and will be deleted permanently', pods.filter((pod) => ownersOf(pod).length === 0)],
    [
      'will lose the data in their ephemeral or emptyDir volumes',
      pods.filter((pod) => hasVolume(pod, 'ephemeral') || hasVolume(pod, 'emptyDir')),
    ],
  ];
  return losses.flatMap(([what, some]) =>
    some.length === 0 ? [] : [`Pods that ${what}: ${some.map(podName).join(', ')}.`],
  );
}

/** A generic ephemeral volume has a claim of its own and is attached like any other. */
const listPodsWithVolumes = async (
  client: KubeClient,
  names: readonly string[],
  signal: AbortSignal,
): Promise<readonly Pod[]> =>
  ((await client.list('v1', 'Pod', undefined, signal)) as readonly Pod[]).filter(
    (pod) =>
      names.some((name) => needsEviction(pod, name)) &&
      (hasVolume(pod, 'persistentVolumeClaim') || hasVolume(pod, 'ephemeral')),
  );

const hasVolume = (pod: Pod, type: string): boolean =>
  digList(pod, 'spec', 'volumes').some((volume) => dig(volume, type) !== undefined);
