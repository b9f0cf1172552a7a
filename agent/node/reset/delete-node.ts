import { done, type Step, todo } from '../../../core/plan/step.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';

/** Step that deletes the Node object. */
export function deleteNode(name: string, kube: UseKube, after: readonly string[]): Step {
  return {
    id: `delete-node/${name}`,
    title: `Delete Node ${name}`,
    machine: name,
    after,
    timeout: minutes(5),
    check: (_past, signal) =>
      kube(async (client) =>
        (await client.get('v1', 'Node', name, undefined, signal)) === undefined ? done : todo('the Node still exists'),
      ),
    apply: (_found, signal) => kube((client) => client.delete('v1', 'Node', name, undefined, signal)),
  };
}
