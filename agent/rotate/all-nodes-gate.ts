import { defineFault } from '../../core/fault.ts';
import { type Gate, pass, stop } from '../../core/plan/gate.ts';
import type { UseKube } from '../../rack/access/cluster-access.ts';

const strangers = defineFault<{ nodes: readonly string[] }>('agent/nodes-left-behind', {
  kind: 'operator',
  exitCode: 3,
  title: ({ nodes }) => `Kubernetes has nodes that would not get the new authority: ${nodes.join(', ')}`,
  state: () => 'Nobody was locked out.',
  remedy: () => 'Put them into the rack file, or delete their nodes; then run the same command again.',
});

/** A member that is left out of a rotation is locked out by it. */
export const allNodesGate = (kube: UseKube, names: readonly string[]): Gate => ({
  id: 'all-nodes',
  title: 'Every node of Kubernetes takes part',
  isFinal: true,
  async check(_found, signal) {
    const all = await kube((client) => client.list('v1', 'Node', undefined, signal));
    const nodes = all.map(({ metadata }) => metadata.name).filter((name) => !names.includes(name));
    return nodes.length === 0 ? pass : stop(strangers({ nodes }));
  },
});
