import type { KubeClient } from '../../../../cluster/index.ts';
import { faultFrom } from '../../../../core/fault.ts';
import { blocked, done, type Step, todo } from '../../../../core/plan/step.ts';
import type { MachineSpec } from '../../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../../core/values/millis.ts';
import type { ClusterAccess } from '../../../../rack/access/cluster-access.ts';
import { restartClientsStepId } from '../../../../rack/memory/etcd-restore.ts';
import { type Pod, podName } from '../../../disruption/drain/pod.ts';
import { isRestartable, listWatchingPods } from './watching-pods.ts';

export interface RestartApiClientsDeps extends Pick<ClusterAccess, 'talos' | 'kube'> {
  readonly warn: (reason: string) => void;
}

/**
 * Step that restarts a worker's kubelet and the pods that watch the Kubernetes API. A restore moves the etcd revision
 * back, and a client that resumes its watch from a later revision keeps deleted objects and misses new ones. Pods that
 * cannot be restarted safely are reported instead. An interrupted step starts over, which is harmless.
 */
export function restartApiClients(entry: MachineSpec, { talos, kube, warn }: RestartApiClientsDeps): Step {
  const { name } = entry;
  let evicted: readonly Pod[] | undefined;
  return {
    id: restartClientsStepId(name),
    title: `Restart the kubelet and the pods that watch the API on ${name}`,
    machine: name,
    after: [],
    timeout: minutes(15),
    async check({ confirmed }, signal) {
      if (confirmed) return done;
      if (evicted === undefined) return todo('may cache objects from before the restore');
      const kubelet = (await talos(entry, (client) => client.services({ signal }))).find(({ id }) => id === 'kubelet');
      if (kubelet?.state !== 'Running') return blocked(`the kubelet is ${kubelet?.state ?? 'not started'}`);
      const running = new Set(
        (await kube((client) => client.podsOn(name, signal))).map(({ metadata }) => metadata['uid']),
      );
      const left = evicted.filter(({ metadata }) => running.has(metadata['uid']));
      return left.length === 0 ? done : blocked(`waiting for ${left.map(podName).join(', ')} to terminate`);
    },
    async apply(_found, signal) {
      const pods = await kube((client) => listWatchingPods(client, name, signal));
      await talos(entry, (client) => client.restartService('kubelet', { signal, deadline: minutes(2) }));
      const accepted: Pod[] = [];
      for (const pod of pods.filter(isRestartable))
        if (await kube((client) => tryEvict(client, pod, signal))) accepted.push(pod);
      evicted = accepted;
      const skipped = pods.filter((pod) => !accepted.includes(pod)).map(podName);
      if (skipped.length > 0)
        warn(
          `Restart these pods on ${name} yourself, because they may cache objects from before the restore: ${skipped.join(', ')}.`,
        );
    },
  };
}

/** Returns false if the eviction is refused, as by a PodDisruptionBudget. That must not hold up the restore. */
const tryEvict = (client: KubeClient, { metadata }: Pod, signal: AbortSignal): Promise<boolean> =>
  client.evict(metadata.name, metadata.namespace ?? 'default', signal).then(
    () => true,
    (thrown: unknown) => {
      if (faultFrom(thrown).code !== 'kube/unavailable') throw thrown;
      return false;
    },
  );
