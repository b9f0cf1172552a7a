import { type KubeObject, nodeReadiness } from '../../../../cluster/index.ts';
import { type Gate, pass, wait } from '../../../../core/plan/gate.ts';
import type { UseKube } from '../../../../rack/access/cluster-access.ts';
import { filterOnce } from './filter-once.ts';

const notReady = filterOnce((node: KubeObject) => nodeReadiness(node).kind !== 'ready');

/** Returns why these nodes must not go down (the other nodes that are NotReady), or `undefined` if they may. */
export function reasonToStay(nodes: readonly KubeObject[], going: readonly string[]): string | undefined {
  const away = notReady(nodes)
    .filter(({ metadata }) => !going.includes(metadata.name))
    .flatMap((node) => {
      const readiness = nodeReadiness(node);
      return readiness.kind === 'ready' ? [] : [readiness.reason];
    });
  return away.length === 0 ? undefined : away.join('; ');
}

/** Requires every node to be Ready except those that go down together, so that evicted pods can be rescheduled. */
export const neighboursGate = (going: readonly string[], kube: UseKube): Gate => ({
  id: 'neighbours',
  title: 'All other nodes are Ready',
  hint: 'If the node does not come back, run rackwright recover to diagnose and repair it.',
  check: (_found, signal) =>
    kube(async (client) => {
      const reason = reasonToStay(await client.list('v1', 'Node', undefined, signal), going);
      return reason === undefined ? pass : wait(reason);
    }),
});
