import { defineFault } from '../../core/fault.ts';

/** Why Kube-OVN cannot be added to or removed from a running cluster. */
export const networkChangeReason =
  'this replaces the pod network, and running pods lose connectivity until they are recreated';

const networkChange = defineFault<{ isAdded: boolean }>('cluster/network-change', {
  kind: 'operator',
  exitCode: 3,
  title: ({ isAdded }) => `The rack file ${isAdded ? 'adds' : 'removes'} kube-ovn: ${networkChangeReason}`,
  state: () => 'The published platform was not changed.',
  remedy: ({ isAdded }) =>
    `List kube-ovn under platform.${isAdded ? 'without' : 'with'}. If the cluster is not installed yet, or you accept the outage, pass --replace-network.`,
});

/** Whether going from one set of layers to another adds or removes Kube-OVN under an existing Cilium. */
export const changesNetwork = (before: readonly string[], after: readonly string[]): boolean =>
  before.includes('cilium') && before.includes('kube-ovn') !== after.includes('kube-ovn');

/** Throws `cluster/network-change` if `changesNetwork`. */
export function refuseNetworkChange(before: readonly string[], after: readonly string[]): void {
  if (changesNetwork(before, after)) throw networkChange({ isAdded: after.includes('kube-ovn') });
}
