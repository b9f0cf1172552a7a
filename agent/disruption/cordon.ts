import { isCordoned, type KubeClient, type KubeObject } from '../../cluster/index.ts';
import { defineStep, done, type Step, todo } from '../../core/plan/step.ts';
import { minutes } from '../../core/values/millis.ts';
import type { UseKube } from '../../rack/access/cluster-access.ts';
import { daemonSetsGate } from './gates/workloads/daemon-sets-gate.ts';
import { clearUpgradeStarted } from './upgrade-started-annotation.ts';

/**
 * Node annotation that distinguishes Rackwright's cordons from others, which are left in place. `talos.dev/cordoned` is
 * not used, because Talos uncordons a node with that annotation as soon as the machine is running, even during a drain.
 */
const cordonAnnotation = 'rackwright.dev/cordoned-for';

/**
 * Node annotation that records why an upgrade failed. The journal is local to one computer, and other computers may run
 * upgrades too.
 */
export const upgradeFailedAnnotation = 'rackwright.dev/upgrade-failed';

export const cordonStepId = (name: string) => `cordon/${name}`;
export const uncordonStepId = (name: string) => `uncordon/${name}`;

/**
 * Cordons the node. A node that is already cordoned only gets the annotation, so the existing cordon keeps its owner.
 * The annotation tells later runs that work on the node started and has not been seen to finish.
 */
export const cordonNode = (name: string, kube: UseKube, after: readonly string[]): Step =>
  defineStep<KubeObject>({
    id: cordonStepId(name),
    title: `Cordon ${name}`,
    machine: name,
    after,
    timeout: minutes(30),
    check: (_past, signal) =>
      kube(async (client) => {
        const node = await client.get('v1', 'Node', name, undefined, signal);
        if (node === undefined || (isCordoned(node) && isCordonedByRackwright(node))) return done;
        return todo(isCordoned(node) ? 'already cordoned outside Rackwright' : 'schedulable', { found: node });
      }),
    apply: (node, signal) =>
      kube(async (client) => {
        const why = upgradeFailureOf(node);
        const marked = nodeNamed(name, {
          [cordonAnnotation]: 'upgrade',
          ...(why === undefined ? {} : { [upgradeFailedAnnotation]: why }),
        });
        await client.apply(isCordoned(node) ? marked : { ...marked, spec: { unschedulable: true } }, signal);
      }),
  });

/** Cordons a node whose upgrade failed, and records the reason on it until it is repaired. */
export async function cordonFailed(client: KubeClient, name: string, why: string, signal: AbortSignal): Promise<void> {
  const marks = { [cordonAnnotation]: 'upgrade', [upgradeFailedAnnotation]: why };
  await client.apply({ ...nodeNamed(name, marks), spec: { unschedulable: true } }, signal);
}

/**
 * Uncordons the node once its DaemonSet pods are ready, unless it was cordoned outside Rackwright. A node whose upgrade
 * failed stays cordoned unless the operation has repaired it.
 */
export const uncordonNode = (
  name: string,
  kube: UseKube,
  after: readonly string[],
  { isRepaired = false } = {},
): Step => ({
  id: uncordonStepId(name),
  title: `Uncordon ${name}`,
  machine: name,
  after,
  timeout: minutes(15),
  gates: [daemonSetsGate({ on: name }, kube)],
  check: (_past, signal) =>
    kube(async (client) => {
      const node = await client.get('v1', 'Node', name, undefined, signal);
      const needsUncordon =
        node !== undefined && isCordonedByRackwright(node) && (isRepaired || upgradeFailureOf(node) === undefined);
      return needsUncordon ? todo('cordoned by Rackwright') : done;
    }),
  apply: (_found, signal) => kube((client) => uncordon(client, name, signal)),
});

/** Lists the nodes that Rackwright has cordoned and not yet uncordoned. */
export const cordonedNodes = async (client: KubeClient, signal: AbortSignal): Promise<readonly KubeObject[]> =>
  (await client.list('v1', 'Node', undefined, signal)).filter(isCordonedByRackwright);

/** Returns why the node's upgrade failed, or `undefined` if it did not. */
export const upgradeFailureOf = (node: KubeObject | undefined): string | undefined =>
  node?.metadata.annotations?.[upgradeFailedAnnotation];

/**
 * Uncordons by server-side apply: the fields that Rackwright set earlier are removed, and those of other field managers
 * stay.
 */
export async function uncordon(client: KubeClient, name: string, signal: AbortSignal): Promise<void> {
  await clearUpgradeStarted(client, name, signal);
  await client.apply(nodeNamed(name, {}), signal);
}

const nodeNamed = (name: string, annotations: Readonly<Record<string, string>>): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name, annotations },
});
export const isCordonedByRackwright = (node: KubeObject): boolean =>
  node.metadata.annotations?.[cordonAnnotation] !== undefined;
