import { nodeReadiness } from '../../../cluster/index.ts';
import { defineFault } from '../../../core/fault.ts';
import { type Gate, pass, stop } from '../../../core/plan/gate.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';

export const notFromOutside = defineFault<{ name: string; why: string }>('agent/no-boot-menu', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, why }) => `${name} is not booted from its menu: ${why}`,
  state: () => 'Its power was not touched.',
  remedy: ({ name }) => `Look at its console. Once it answers, run rackwright rollback ${name} without --boot-menu.`,
});

/** The power of a machine is cut only while nobody hears it: a slow boot may end while the operator reads the plan. Fault `agent/no-boot-menu`. */
export const silentGate = (
  name: string,
  { kube, answers }: { readonly kube: UseKube; readonly answers: (signal: AbortSignal) => Promise<boolean> },
): Gate => ({
  id: 'silent',
  title: 'The machine answers neither here nor to Kubernetes',
  isFinal: true,
  async check(_found, signal) {
    // Kubernetes may be away with this very machine.
    const node = await kube((client) => client.get('v1', 'Node', name, undefined, signal)).catch(() => undefined);
    const lives = (node !== undefined && nodeReadiness(node).kind === 'ready') || (await answers(signal));
    return lives ? stop(notFromOutside({ name, why: 'it answers by now, here or to Kubernetes' })) : pass;
  },
});
