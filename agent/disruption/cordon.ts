import { isCordoned, type KubeClient, type KubeObject } from '../../cluster/index.ts';
import { defineStep, done, type Step, todo } from '../../core/plan/step.ts';
import { minutes } from '../../core/values/millis.ts';
import type { UseKube } from '../../rack/access/cluster-access.ts';
import { unmarkBegun } from './begun-mark.ts';
import { daemonSetsGate } from './gates/workloads/daemon-sets-gate.ts';

/**
 * Tells our cordons from those of others, which stay. Not `talos.dev/cordoned`: Talos uncordons a node with that by itself as
 * soon as its machine runs, in the middle of a drain.
 */
const mark = 'rackwright.dev/cordoned-for';

/** Why the new system of a machine did not come up. Only the journal of one computer knows, and others may upgrade, too. */
export const failureMark = 'rackwright.dev/upgrade-failed';

export const cordonStepId = (name: string) => `cordon/${name}`;
export const uncordonStepId = (name: string) => `uncordon/${name}`;

/**
 * Kubernetes sends no new pods to the node. One that somebody else has cordoned stays theirs, and gets only our mark: by that every later run knows
 * that the machine was begun, and not seen back.
 */
export const cordonForUpgrade = (name: string, kube: UseKube, after: readonly string[]): Step =>
  defineStep<KubeObject>({
    id: cordonStepId(name),
    title: `Kubernetes sends no pods to ${name}`,
    machine: name,
    after,
    timeout: minutes(30),
    check: (_past, signal) =>
      kube(async (client) => {
        const node = await client.get('v1', 'Node', name, undefined, signal);
        if (node === undefined || (isCordoned(node) && isOurs(node))) return done;
        return todo(isCordoned(node) ? 'was cordoned by somebody else' : 'pods may be sent to it', { found: node });
      }),
    apply: (node, signal) =>
      kube(async (client) => {
        const why = failureOf(node);
        const marked = nodeNamed(name, { [mark]: 'upgrade', ...(why === undefined ? {} : { [failureMark]: why }) });
        await client.apply(isCordoned(node) ? marked : { ...marked, spec: { unschedulable: true } }, signal);
      }),
  });

/** The new system of a machine did not come up: no pods are sent to it, and its node says why until somebody brings it back. */
export async function cordonFailed(client: KubeClient, name: string, why: string, signal: AbortSignal): Promise<void> {
  const marks = { [mark]: 'upgrade', [failureMark]: why };
  await client.apply({ ...nodeNamed(name, marks), spec: { unschedulable: true } }, signal);
}

/**
 * Pods may be sent to the node again once its DaemonSets are ready, unless somebody else has cordoned it. One whose upgrade has failed stays
 * as it is, but for an operation that has mended that.
 */
export const uncordonAfterUpgrade = (
  name: string,
  kube: UseKube,
  after: readonly string[],
  { isMended = false } = {},
): Step => ({
  id: uncordonStepId(name),
  title: `Kubernetes may send pods to ${name} again`,
  machine: name,
  after,
  timeout: minutes(15),
  gates: [daemonSetsGate({ on: name }, kube)],
  check: (_past, signal) =>
    kube(async (client) => {
      const node = await client.get('v1', 'Node', name, undefined, signal);
      const isOpen = node !== undefined && isOurs(node) && (isMended || failureOf(node) === undefined);
      return isOpen ? todo('was cordoned by Rackwright') : done;
    }),
  apply: (_found, signal) => kube((client) => uncordon(client, name, signal)),
});

/** The nodes that an upgrade has cordoned and not given back yet. */
export const cordonedNodes = async (client: KubeClient, signal: AbortSignal): Promise<readonly KubeObject[]> =>
  (await client.list('v1', 'Node', undefined, signal)).filter(isOurs);

/** Why the upgrade of a node has failed; `undefined` when none has. */
export const failureOf = (node: KubeObject | undefined): string | undefined =>
  node?.metadata.annotations?.[failureMark];

/** Fields that we gave before and give no more go away; those of others stay (server-side apply). */
export async function uncordon(client: KubeClient, name: string, signal: AbortSignal): Promise<void> {
  await unmarkBegun(client, name, signal);
  await client.apply(nodeNamed(name, {}), signal);
}

const nodeNamed = (name: string, annotations: Readonly<Record<string, string>>): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name, annotations },
});
const isOurs = (node: KubeObject) => node.metadata.annotations?.[mark] !== undefined;
