import type { KubeClient } from '../../../cluster/index.ts';
import { blocked, done, type Step, todo } from '../../../core/plan/step.ts';
import { type Millis, minutes } from '../../../core/values/millis.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import { volumesInUse } from '../../disruption/drain/drain-node.ts';
import { mustLeave, type Pod, podName } from '../../disruption/drain/pod.ts';

/** A database writes down what it has in memory first. */
const patience: Millis = minutes(30);

/**
 * No pod writes to a volume any more, and none is attached, so that no copy is left behind the others when machines go off one after another. The pods are deleted and not
 * evicted: a disruption budget speaks of a cluster that goes on. Their successors find no node until somebody gives the nodes back.
 */
export function releaseVolumes(
  names: readonly string[],
  { kube, after }: { readonly kube: UseKube; readonly after: readonly string[] },
): Step {
  const using = async (client: KubeClient, signal: AbortSignal) =>
    ((await client.list('v1', 'Pod', undefined, signal)) as readonly Pod[]).filter(
      (pod) => names.some((name) => mustLeave(pod, name)) && (pod.spec?.volumes ?? []).some(isClaim),
    );
  return {
    id: 'release-volumes',
    title: 'No pod uses a volume any more',
    after,
    timeout: patience,
    check: (_past, signal) =>
      kube(async (client) => {
        const pods = await using(client, signal);
        const staying = pods.filter(({ metadata }) => metadata['deletionTimestamp'] === undefined);
        if (staying.length > 0) return todo(`${staying.map(podName).join(', ')} use volumes`);
        if (pods.length > 0) return blocked(`waits for ${pods.map(podName).join(', ')} to end`);
        const attached = await Promise.all(names.map((name) => volumesInUse(client, name, signal)));
        return attached.flat().length === 0 ? done : blocked(`waits for ${attached.flat().join(', ')} to be detached`);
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
