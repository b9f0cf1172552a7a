import { type KubeObject, nodeReadiness } from '../../../../cluster/index.ts';
import { type Gate, pass, wait } from '../../../../core/plan/gate.ts';
import type { UseKube } from '../../../../rack/access/cluster-access.ts';
import { filterOnce } from './filter-once.ts';

const notReady = filterOnce((node: KubeObject) => nodeReadiness(node).kind !== 'ready');

/** Why these machines may not go down: who is away already, in words. */
export function reasonToStay(nodes: readonly KubeObject[], going: readonly string[]): string | undefined {
  const away = notReady(nodes)
    .filter(({ metadata }) => !going.includes(metadata.name))
    .flatMap((node) => {
      const readiness = nodeReadiness(node);
      return readiness.kind === 'ready' ? [] : [readiness.reason];
    });
  return away.length === 0 ? undefined : away.join('; ');
}

/** Every node is Ready but those that go down together: pods that leave them have somewhere to go. */
export const neighboursGate = (going: readonly string[], kube: UseKube): Gate => ({
  id: 'neighbours',
  title: 'All other nodes are Ready',
  hint: 'If that node does not come back by itself, rackwright recover tells why, and what brings it back.',
  check: (_found, signal) =>
    kube(async (client) => {
      const reason = reasonToStay(await client.list('v1', 'Node', undefined, signal), going);
      return reason === undefined ? pass : wait(reason);
    }),
});
