import { defineFault } from '../../core/fault.ts';
import { type Gate, pass, stop } from '../../core/plan/gate.ts';
import type { UseKube } from '../../rack/access/cluster-access.ts';

const otherFlux = defineFault<{ namespace: string }>('installer/other-flux', {
  kind: 'operator',
  exitCode: 3,
  title: ({ namespace }) =>
    `The cluster was handed to the Flux in ${namespace}, and two would fight over its network and storage`,
  state: () => 'Nothing was applied.',
  remedy: () => 'Put the old platform.profile back: a cluster changes neither to nor from cozystack.',
});

/** Ours lives in flux-system, that of Cozystack in cozy-fluxcd: the namespace of the other must not be there. */
export const oneFluxGate = (namespace: 'flux-system' | 'cozy-fluxcd', kube: UseKube): Gate => ({
  id: 'one-flux',
  title: 'No other Flux has the cluster',
  isFinal: true,
  async check(_found, signal) {
    const other = await kube((client) => client.get('v1', 'Namespace', namespace, undefined, signal));
    return other === undefined ? pass : stop(otherFlux({ namespace }));
  },
});
