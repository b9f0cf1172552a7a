import { type KubeObject, nodeReadiness } from '../../../../cluster/index.ts';
import { type Gate, pass, wait } from '../../../../core/plan/gate.ts';
import type { UseKube } from '../../../../rack/access/cluster-access.ts';
import { memoizeFilter } from './memoize-filter.ts';

const notReady = memoizeFilter((node: KubeObject) => nodeReadiness(node).kind !== 'ready');

/** Returns why these nodes must not go down (the other nodes that are NotReady), or `undefined` if they may. */
export function describeNotReadyNodes(nodes: readonly KubeObject[], batch: readonly string[]): string | undefined {
  const reasons = notReady(nodes)
    .filter(({ metadata }) => !batch.includes(metadata.name))
    .flatMap((node) => {
      const readiness = nodeReadiness(node);
      return readiness.kind === 'ready' ? [] : [readiness.reason];
    });
  return reasons.length === 0 ? undefined : reasons.join('; ');
}

/** Requires every node to be Ready except those that go down together, so that evicted pods can be rescheduled. */
export const nodesReadyGate = (batch: readonly string[], kube: UseKube): Gate => ({
  id: 'neighbours',
  title: 'All other nodes are Ready',
  hint: 'If the node does not come back, run rackwright recover to diagnose and repair it.',
  check: (_found, signal) =>
    kube(async (client) => {
      const reason = describeNotReadyNodes(await client.list('v1', 'Node', undefined, signal), batch);
      return reason === undefined ? pass : wait(reason);
    }),
});
