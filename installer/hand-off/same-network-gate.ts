import { refuseRunningNetworkChange } from '../../cluster/index.ts';
import { type Gate, pass } from '../../core/plan/gate.ts';
import type { UseKube } from '../../rack/access/cluster-access.ts';

/** Requires that these layers neither add Kube-OVN to a running Cilium nor take it away. */
export const sameNetworkGate = (layerIds: readonly string[], kube: UseKube): Gate => ({
  id: 'same-network',
  title: 'The pod network of a running cluster stays the same',
  async check(_found, signal) {
    await kube((client) => refuseRunningNetworkChange(layerIds, client, signal));
    return pass;
  },
});
