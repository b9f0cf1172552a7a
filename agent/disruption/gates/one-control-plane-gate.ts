import { type Gate, pass, wait } from '../../../core/plan/gate.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import { describeNotReadyNodes } from './workloads/nodes-ready-gate.ts';

/** Requires all other control planes to be Ready. Unlike the gate for other nodes, it cannot be overridden. */
export const oneControlPlaneGate = (name: string, controlPlanes: readonly string[], kube: UseKube): Gate => ({
  id: 'one-control-plane',
  title: 'Only one control plane is down at a time',
  hint: 'If the other control plane does not come back, run rackwright recover to diagnose and repair it.',
  isFinal: true,
  check: (_found, signal) =>
    kube(async (client) => {
      const nodes = await client.list('v1', 'Node', undefined, signal);
      const reason = describeNotReadyNodes(
        nodes.filter(({ metadata }) => controlPlanes.includes(metadata.name)),
        [name],
      );
      return reason === undefined ? pass : wait(reason);
    }),
});
