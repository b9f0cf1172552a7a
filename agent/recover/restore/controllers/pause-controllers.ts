import {
  agentApiVersion,
  agentLabel,
  operationAnnotations,
  rackwrightNamespace,
} from '../../../../cluster/catalog/cluster-agent/names.ts';
import { dig, type KubeObject } from '../../../../cluster/index.ts';
import { defineFault } from '../../../../core/fault.ts';
import { blocked, defineStep, done, type Step, todo } from '../../../../core/plan/step.ts';
import { minutes } from '../../../../core/values/millis.ts';
import type { UseKube } from '../../../../rack/access/cluster-access.ts';
import { releaseStepId } from '../../../../rack/memory/etcd-restore.ts';

/** Annotation on a paused Deployment, holding the replica count to restore. */
const pausedReplicasAnnotation = 'rackwright.dev/held-replicas';

/**
 * The controllers, by label. Each would scale the next one up again, so they are paused in this order and resumed in
 * reverse.
 */
const controllers = [
  ['app.kubernetes.io/part-of', 'flux'],
  agentLabel,
  ['app.kubernetes.io/component', 'piraeus-operator'],
  ['app.kubernetes.io/component', 'linstor-controller'],
] as const;

/**
 * Step that scales Flux, the cluster agent and the LINSTOR controller to zero, because their state is as old as the backup. Volumes in use
 * keep working without them.
 */
export const pauseControllers = (kube: UseKube, after: readonly string[]): Step =>
  defineStep<readonly KubeObject[]>({
    id: 'hold-controllers',
    title: 'Pause Flux and LINSTOR',
    after,
    timeout: minutes(30),
    async check(_past, signal) {
      const all = await listControllers(kube, signal);
      const running = all.filter((one) => replicasOf(one) > 0);
      if (running.length > 0) return todo(`still running: ${namesOf(running)}`, { found: running });
      const ending = all.filter((one) => (dig(one, 'status', 'replicas') ?? 0) !== 0);
      return ending.length === 0 ? done : blocked(`waiting for the pods of ${namesOf(ending)} to terminate`);
    },
    async apply(running, signal) {
      await suspendAgent(kube, signal);
      for (const one of running) await kube((client) => client.change(scaled(one, 0, String(replicasOf(one))), signal));
    },
  });

/** Step that scales the paused controllers back up. A Deployment that was already at zero stays there. */
export const resumeControllers = (kube: UseKube, after: readonly string[]): Step =>
  defineStep<readonly KubeObject[]>({
    id: releaseStepId,
    title: 'Resume LINSTOR and Flux',
    after,
    timeout: minutes(10),
    async check(_past, signal) {
      const held = (await listControllers(kube, signal)).filter((one) => pausedReplicasOf(one) !== undefined);
      return held.length === 0 ? done : todo(`paused: ${namesOf(held)}`, { found: held.toReversed() });
    },
    async apply(held, signal) {
      await suspendAgent(kube, signal);
      for (const one of held)
        await kube((client) => client.change(scaled(one, Number(pausedReplicasOf(one)), null), signal));
    },
  });

/** The restored Rack and approval are as old as the backup, so the agent must not act on them until a person retries. */
const suspendAgent = (kube: UseKube, signal: AbortSignal): Promise<void> =>
  kube(async (client) => {
    const annotations = { [operationAnnotations.suspend]: 'etcd was restored from a backup' };
    for (const { apiVersion, kind, metadata } of await client.list(
      agentApiVersion,
      'Operation',
      rackwrightNamespace,
      signal,
    ))
      await client.change(
        { apiVersion, kind, metadata: { name: metadata.name, namespace: rackwrightNamespace, annotations } },
        signal,
      );
  });

async function listControllers(kube: UseKube, signal: AbortSignal): Promise<readonly KubeObject[]> {
  // A starting API server may not serve the kind yet, which must not be mistaken for an empty list.
  const all = await kube(async (client) => client.listResource('apps/v1', 'deployments', signal));
  if (all === undefined) throw notServed(undefined);
  return controllers.flatMap(([key, value]) => all.filter(({ metadata }) => metadata.labels?.[key] === value));
}

const notServed = defineFault<undefined>('agent/deployments-not-served', {
  kind: 'environment',
  title: () => 'The Kubernetes API does not serve Deployments yet',
  state: () => 'Flux and LINSTOR are unchanged.',
  remedy: () => 'Wait for the API server, then run the same command again.',
});

const replicasOf = (deployment: KubeObject) => Number(dig(deployment, 'spec', 'replicas') ?? 1);
const pausedReplicasOf = ({ metadata }: KubeObject) => metadata.annotations?.[pausedReplicasAnnotation];
const namesOf = (all: readonly KubeObject[]) => all.map(({ metadata }) => metadata.name).join(', ');

/** Builds a merge patch, in which `null` removes the annotation. */
const scaled = ({ metadata: { name, namespace } }: KubeObject, replicas: number, held: string | null) =>
  ({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name, namespace, annotations: { [pausedReplicasAnnotation]: held } },
    spec: { replicas },
  }) as KubeObject;
