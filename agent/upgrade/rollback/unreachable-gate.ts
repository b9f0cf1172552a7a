import { nodeReadiness } from '../../../cluster/index.ts';
import { defineFault, Fault, faultFrom } from '../../../core/fault.ts';
import { type Gate, pass, stop, wait } from '../../../core/plan/gate.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';

export const bootMenuUnavailable = defineFault<{ name: string; why: string }>('agent/no-boot-menu', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, why }) => `Cannot roll back ${name} through its boot menu: ${why}`,
  state: () => 'The machine was not power-cycled.',
  remedy: ({ name }) => `Check its console. Once it is reachable, run rackwright rollback ${name} without --boot-menu.`,
});

interface Probes {
  readonly kube: UseKube;
  /** Whether the machine's Talos API responds; `undefined` if no control plane could proxy the request. */
  readonly answers: (signal: AbortSignal) => Promise<boolean | undefined>;
  /** Whether Kubernetes may be up although a request timed out. */
  readonly mayKubernetesBeUp: () => Promise<boolean>;
}

/**
 * Requires the machine to be still unreachable before its power is cut, because a slow boot may finish while the
 * operator reads the plan. Fault `agent/no-boot-menu`.
 */
export const unreachableGate = (name: string, { kube, answers, mayKubernetesBeUp }: Probes): Gate => ({
  id: 'silent',
  title: 'The machine is unreachable, and its node is not Ready',
  isFinal: true,
  async check(_found, signal) {
    // Kubernetes may be down because this machine is.
    const node = await kube((client) => client.get('v1', 'Node', name, undefined, signal)).catch(faultFrom);
    if (node instanceof Fault && node.isTimeout && (await mayKubernetesBeUp()))
      return wait(`the Kubernetes API timed out, so ${name} may be Ready`);
    const isReady = node !== undefined && !(node instanceof Fault) && nodeReadiness(node).kind === 'ready';
    const isAlive = isReady || (await answers(signal));
    if (isAlive === undefined) return wait(`no control plane can proxy a request to ${name}, so it may be running`);
    return isAlive ? stop(bootMenuUnavailable({ name, why: 'it is reachable again, or its node is Ready' })) : pass;
  },
});
