import { internalAddresses, type KubeClient, type KubeObject } from '../../cluster/index.ts';
import { defineFault } from '../../core/fault.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';

const nodeNameMismatch = defineFault<{ name: string; node: string; address: string }>(
  'installer/node-of-another-name',
  {
    kind: 'operator',
    exitCode: 3,
    title: ({ name, node, address }) =>
      `${name} is registered in Kubernetes as node ${node}, which has its address ${address}`,
    state: ({ name }) => `${name} was not changed.`,
    remedy: ({ node }) => `Rename the machine to ${node} in the rack file, then run the same command with that name.`,
  },
);

/**
 * Returns the machine's Node, or `undefined` if it is not registered. Fault `installer/node-of-another-name` if it is
 * registered under another name: its cordon and drain would find nothing to do, while its pods keep running.
 */
export async function findNode(
  client: KubeClient,
  { name, address }: Pick<MachineSpec, 'name' | 'address'>,
  signal: AbortSignal,
): Promise<KubeObject | undefined> {
  const node = await client.get('v1', 'Node', name, undefined, signal);
  if (node !== undefined) return node;
  const nodes = await client.list('v1', 'Node', undefined, signal);
  const other = nodes.find((one) => internalAddresses(one).includes(address));
  if (other !== undefined) throw nodeNameMismatch({ name, node: other.metadata.name, address });
  return undefined;
}
