import type { KubeClient } from '../../../cluster/index.ts';
import { blocked, done, type Step, todo } from '../../../core/plan/step.ts';
import { type Millis, minutes } from '../../../core/values/millis.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import { volumesInUse } from '../../disruption/drain/drain-node.ts';
import { needsEviction, type Pod, podName } from '../../disruption/drain/pod.ts';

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
  const using = async (client: KubeClient, signal: AbortSignal) =>
    ((await client.list('v1', 'Pod', undefined, signal)) as readonly Pod[]).filter(
      (pod) => names.some((name) => needsEviction(pod, name)) && (pod.spec?.volumes ?? []).some(isClaim),
    );
  return {
    id: 'release-volumes',
    title: 'Delete pods that use volumes',
    after,
    timeout: releaseTimeout,
    check: (_past, signal) =>
      kube(async (client) => {
        const pods = await using(client, signal);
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
        for (const { metadata } of await using(client, signal))
          await client.delete('v1', 'Pod', metadata.name, metadata.namespace, signal);
      }),
  };
}

const isClaim = ({ persistentVolumeClaim: claim }: NonNullable<NonNullable<Pod['spec']>['volumes']>[number]) =>
  claim !== undefined;
