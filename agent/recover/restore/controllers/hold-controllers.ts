import { dig, type KubeObject } from '../../../../cluster/index.ts';
import { defineFault } from '../../../../core/fault.ts';
import { blocked, defineStep, done, type Step, todo } from '../../../../core/plan/step.ts';
import { minutes } from '../../../../core/values/millis.ts';
import type { UseKube } from '../../../../rack/access/cluster-access.ts';
import { releaseStepId } from '../../../../rack/memory/etcd-restore.ts';

/** On a Deployment that is held: how many pods it is to have again. */
const mark = 'rackwright.dev/held-replicas';

/** By their labels. Each would start the next one again: they are held in this order, and released in the other. */
const controllers = [
  ['app.kubernetes.io/part-of', 'flux'],
  ['app.kubernetes.io/component', 'piraeus-operator'],
  ['app.kubernetes.io/component', 'linstor-controller'],
] as const;

/** Flux and LINSTOR's controller have no pods: what they know is as old as the backup. Volumes that are in use go on without them. */
export const holdControllers = (kube: UseKube, after: readonly string[]): Step =>
  defineStep<readonly KubeObject[]>({
    id: 'hold-controllers',
    title: 'Flux and LINSTOR are held still',
    after,
    timeout: minutes(30),
    async check(_past, signal) {
      const all = await listControllers(kube, signal);
      const running = all.filter((one) => replicasOf(one) > 0);
      if (running.length > 0) return todo(`${namesOf(running)} may act`, { found: running });
      const ending = all.filter((one) => (dig(one, 'status', 'replicas') ?? 0) !== 0);
      return ending.length === 0 ? done : blocked(`waits for the pods of ${namesOf(ending)} to end`);
    },
    async apply(running, signal) {
      for (const one of running) await kube((client) => client.change(scaled(one, 0, String(replicasOf(one))), signal));
    },
  });

/** Those that were held get their pods again; one that somebody else had stopped stays so. */
export const releaseControllers = (kube: UseKube, after: readonly string[]): Step =>
  defineStep<readonly KubeObject[]>({
    id: releaseStepId,
    title: 'LINSTOR and Flux may act again',
    after,
    timeout: minutes(10),
    async check(_past, signal) {
      const held = (await listControllers(kube, signal)).filter((one) => heldOf(one) !== undefined);
      return held.length === 0 ? done : todo(`${namesOf(held)} are held`, { found: held.toReversed() });
    },
    async apply(held, signal) {
      for (const one of held) await kube((client) => client.change(scaled(one, Number(heldOf(one)), null), signal));
    },
  });

async function listControllers(kube: UseKube, signal: AbortSignal): Promise<readonly KubeObject[]> {
  // An API server that is starting may not serve the kind yet, which looks like an empty list.
  const all = await kube(async (client) => client.listResource('apps/v1', 'deployments', signal));
  if (all === undefined) throw notServed(undefined);
  return controllers.flatMap(([key, value]) => all.filter(({ metadata }) => metadata.labels?.[key] === value));
}

const notServed = defineFault<undefined>('agent/deployments-not-served', {
  kind: 'environment',
  title: () => 'Kubernetes does not tell of its Deployments yet',
  state: () => 'Flux and LINSTOR are as they were.',
  remedy: () => 'Wait for its API server, then run the same command again.',
});

const replicasOf = (deployment: KubeObject) => Number(dig(deployment, 'spec', 'replicas') ?? 1);
const heldOf = ({ metadata }: KubeObject) => metadata.annotations?.[mark];
const namesOf = (all: readonly KubeObject[]) => all.map(({ metadata }) => metadata.name).join(', ');

/** A merge patch, in which `null` takes the mark away. */
const scaled = ({ metadata: { name, namespace } }: KubeObject, replicas: number, held: string | null) =>
  ({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name, namespace, annotations: { [mark]: held } },
    spec: { replicas },
  }) as KubeObject;
