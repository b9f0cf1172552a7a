import { defineFault } from '../../core/fault.ts';
import { type Gate, pass, stop } from '../../core/plan/gate.ts';
import type { UseKube } from '../../rack/access/cluster-access.ts';

const otherFlux = defineFault<{ namespace: string }>('installer/other-flux', {
  kind: 'operator',
  exitCode: 3,
  title: ({ namespace }) =>
    `Another Flux in namespace ${namespace} already manages the cluster, and two would conflict over its network and storage`,
  state: () => 'Nothing was applied.',
  remedy: () => 'Restore the previous platform.profile: a cluster cannot be switched to or from cozystack.',
});

/**
 * Requires that the other Flux's namespace does not exist. Rackwright installs Flux in flux-system, and Cozystack in
 * cozy-fluxcd.
 */
export const oneFluxGate = (namespace: 'flux-system' | 'cozy-fluxcd', kube: UseKube): Gate => ({
  id: 'one-flux',
  title: 'No other Flux manages the cluster',
  isFinal: true,
  async check(_found, signal) {
    const other = await kube((client) => client.get('v1', 'Namespace', namespace, undefined, signal));
    return other === undefined ? pass : stop(otherFlux({ namespace }));
  },
});
