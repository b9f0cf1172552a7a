import { done, type Step, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import { findNode } from '../../disruption/find-node.ts';

interface NodeSpec {
  readonly unschedulable?: boolean;
}

/**
 * Step that cordons the node. If no Node has this name, verifies that the machine is not registered under another one.
 */
export function cordonNode({ name, address }: MachineSpec, kube: UseKube): Step {
  return {
    id: `cordon/${name}`,
    title: `Cordon ${name}`,
    machine: name,
    after: [],
    timeout: minutes(2),
    check: (_past, signal) =>
      kube(async (client) => {
        const node = await findNode(client, { name, address }, signal);
        if (node === undefined) return done;
        return (node['spec'] as NodeSpec | undefined)?.unschedulable === true ? done : todo('is schedulable');
      }),
    apply: (_found, signal) =>
      kube(async (client) => {
        const node = { apiVersion: 'v1', kind: 'Node', metadata: { name }, spec: { unschedulable: true } };
        await client.apply(node, signal);
      }),
  };
}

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
