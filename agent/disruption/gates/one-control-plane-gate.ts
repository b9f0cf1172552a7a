import { type Gate, pass, wait } from '../../../core/plan/gate.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import { reasonToStay } from './workloads/neighbours-gate.ts';

/** No other control plane is away while this one goes down, whatever the operator says of other nodes. */
export const oneControlPlaneGate = (name: string, controlPlanes: readonly string[], kube: UseKube): Gate => ({
  id: 'one-control-plane',
  title: 'One control plane is down at a time',
  hint: 'If the other one does not come back by itself, rackwright recover tells why, and what brings it back.',
  isFinal: true,
  check: (_found, signal) =>
    kube(async (client) => {
      const nodes = await client.list('v1', 'Node', undefined, signal);
      const reason = reasonToStay(
        nodes.filter(({ metadata }) => controlPlanes.includes(metadata.name)),
        [name],
      );
      return reason === undefined ? pass : wait(reason);
    }),
});
