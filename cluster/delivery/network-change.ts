import { defineFault } from '../../core/fault.ts';
import { fluxNamespace } from '../flux/flux-objects.ts';
import type { KubeClient } from '../kube/kube-client.ts';
import { dig, type KubeObject } from '../kube/kube-object.ts';

/** Why Kube-OVN cannot be added to or removed from a running cluster. */
export const networkChangeReason =
  'this replaces the pod network, and running pods lose connectivity until they are recreated';

const networkChange = defineFault<{ isAdded: boolean; hasFlag: boolean }>('cluster/network-change', {
  kind: 'operator',
  exitCode: 3,
  title: ({ isAdded }) => `The rack file ${isAdded ? 'adds' : 'removes'} kube-ovn: ${networkChangeReason}`,
  state: () => 'The platform was not changed.',
  remedy: ({ isAdded, hasFlag }) =>
    `List kube-ovn under platform.${isAdded ? 'without' : 'with'}.${hasFlag ? ' If the cluster is not installed yet, or you accept the outage, pass --replace-network.' : ''}`,
});

/** Whether going from one set of layers to another adds or removes Kube-OVN under an existing Cilium. */
const changesNetwork = (before: readonly string[], after: readonly string[]): boolean =>
  before.includes('cilium') && before.includes('kube-ovn') !== after.includes('kube-ovn');

/** Throws `cluster/network-change` if `changesNetwork`. */
export function refuseNetworkChange(before: readonly string[], after: readonly string[]): void {
  if (changesNetwork(before, after)) throw networkChange({ isAdded: after.includes('kube-ovn'), hasFlag: true });
}

/** Returns the HelmRelease of Cilium if the layers in `wanted` would change the network that it runs in. */
export async function readNetworkChange(
  wanted: readonly string[],
  client: Pick<KubeClient, 'list'>,
  signal?: AbortSignal,
): Promise<KubeObject | undefined> {
  const releases = await client.list('helm.toolkit.fluxcd.io/v2', 'HelmRelease', fluxNamespace, signal);
  const cilium = releases.find(({ metadata }) => metadata.name === 'cilium');
  // The release of Kube-OVN outlives its layer and is created after Cilium's, so Cilium's values show the mode.
  const isChained = dig(cilium, 'spec', 'values', 'cni', 'chainingTarget') === 'kube-ovn';
  return changesNetwork(isChained ? ['cilium', 'kube-ovn'] : ['cilium'], wanted) ? cilium : undefined;
}

/** Throws `cluster/network-change` if `readNetworkChange` finds one. */
export async function refuseRunningNetworkChange(
  wanted: readonly string[],
  client: Pick<KubeClient, 'list'>,
  signal: AbortSignal,
): Promise<void> {
  if ((await readNetworkChange(wanted, client, signal)) !== undefined)
    throw networkChange({ isAdded: wanted.includes('kube-ovn'), hasFlag: false });
}
