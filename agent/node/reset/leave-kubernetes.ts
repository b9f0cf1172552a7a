import { internalAddresses } from '../../../cluster/index.ts';
import { defineFault } from '../../../core/fault.ts';
import { done, type Step, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';

interface NodeSpec {
  readonly unschedulable?: boolean;
}

const otherNode = defineFault<{ name: string; node: string; address: string }>('installer/node-of-another-name', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, node, address }) => `${name} is the node ${node} in Kubernetes: that has its address ${address}`,
  state: () => 'Nothing was changed.',
  remedy: ({ node }) => `Call the machine ${node} in the rack file, and run the same command with that name.`,
});

/** Kubernetes sends nobody new to the node. One that it does not know must not be there under another name either. */
export function cordonNode({ name, address }: MachineSpec, kube: UseKube): Step {
  return {
    id: `cordon/${name}`,
    title: `Kubernetes sends no pods to ${name}`,
    machine: name,
    after: [],
    timeout: minutes(2),
    check: (_past, signal) =>
      kube(async (client) => {
        const node = await client.get('v1', 'Node', name, undefined, signal);
        if (node === undefined) {
          const nodes = await client.list('v1', 'Node', undefined, signal);
          const other = nodes.find((one) => internalAddresses(one).includes(address));
          if (other !== undefined) throw otherNode({ name, node: other.metadata.name, address });
          return done;
        }
        return (node['spec'] as NodeSpec | undefined)?.unschedulable === true ? done : todo('pods may be sent to it');
      }),
    apply: (_found, signal) =>
      kube(async (client) => {
        const node = { apiVersion: 'v1', kind: 'Node', metadata: { name }, spec: { unschedulable: true } };
        await client.apply(node, signal);
      }),
  };
}

/** The node is no part of Kubernetes any more. */
export function deleteNode(name: string, kube: UseKube, after: readonly string[]): Step {
  return {
    id: `delete-node/${name}`,
    title: `Kubernetes forgets ${name}`,
    machine: name,
    after,
    timeout: minutes(5),
    check: (_past, signal) =>
      kube(async (client) =>
        (await client.get('v1', 'Node', name, undefined, signal)) === undefined ? done : todo('is still a node'),
      ),
    apply: (_found, signal) => kube((client) => client.delete('v1', 'Node', name, undefined, signal)),
  };
}
