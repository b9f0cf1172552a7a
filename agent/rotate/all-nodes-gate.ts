import { defineFault } from '../../core/fault.ts';
import { type Gate, pass, stop } from '../../core/plan/gate.ts';
import type { UseKube } from '../../rack/access/cluster-access.ts';

const nodesLeftOut = defineFault<{ nodes: readonly string[] }>('agent/nodes-left-behind', {
  kind: 'operator',
  exitCode: 3,
  title: ({ nodes }) => `These Kubernetes nodes would not receive the new CA: ${nodes.join(', ')}`,
  state: () => 'No node was locked out.',
  remedy: () => 'Add them to the rack file or delete their Node objects, then run the same command again.',
});

/** Requires every Kubernetes node to take part, because a node that misses a CA rotation is locked out. */
export const allNodesGate = (kube: UseKube, names: readonly string[]): Gate => ({
  id: 'all-nodes',
  title: 'Every Kubernetes node takes part in the rotation',
  isFinal: true,
  async check(_found, signal) {
    const all = await kube((client) => client.list('v1', 'Node', undefined, signal));
    const nodes = all.map(({ metadata }) => metadata.name).filter((name) => !names.includes(name));
    return nodes.length === 0 ? pass : stop(nodesLeftOut({ nodes }));
  },
});
