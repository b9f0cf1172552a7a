import type { TalosObservation } from '../../../core/machines/machine.ts';
import type { Gate } from '../../../core/plan/gate.ts';
import type { Clock } from '../../../core/ports.ts';
import type { MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { ClusterAccess } from '../../../rack/access/cluster-access.ts';
import type { ClusterLock } from '../../../rack/access/cluster-lock.ts';
import type { EtcdCluster } from '../../../rack/access/etcd-cluster.ts';
import type { BootEntries } from '../../../talos/index.ts';
import { bootEntryGate } from './boot-entry-gate.ts';
import type { DisruptionPolicy } from './disruption-policy.ts';
import { drbdGate } from './drbd-gate.ts';
import { etcdQuorumGate } from './etcd-quorum-gate.ts';
import { oneControlPlaneGate } from './one-control-plane-gate.ts';
import { nodesReadyGate } from './workloads/nodes-ready-gate.ts';

export interface ShutdownGateDeps {
  readonly spec: Pick<RackSpec, 'machines'>;
  readonly cluster: Pick<ClusterAccess, 'kube'>;
  readonly claim: Pick<ClusterLock, 'gate'>;
  readonly queryEtcd: (signal: AbortSignal) => Promise<EtcdCluster>;
  readonly clock: Pick<Clock, 'monotonic' | 'sleep'>;
}

/** What a machine reports right before it goes down. */
export interface ShutdownState {
  readonly observation: TalosObservation;
  readonly entries: BootEntries;
  /** This upgrade wrote a new image, which has not been booted yet. */
  readonly isWritten: boolean;
}

/**
 * The gates that must pass before a node of a running cluster goes down temporarily, in evaluation order. `batch`
 * lists all nodes that go down together, including this one.
 */
export function shutdownGates(
  { name, role }: MachineSpec,
  { spec, cluster: { kube }, claim, queryEtcd, clock }: ShutdownGateDeps,
  policy: DisruptionPolicy,
  batch: readonly string[] = [name],
): readonly Gate<ShutdownState>[] {
  const controlPlanes = spec.machines.filter((entry) => entry.role === 'controlplane').map((entry) => entry.name);
  return [
    // First, because it polls for half a minute, and the results of the other gates must be fresh when the node goes
    // down.
    drbdGate({ name, kube, clock, offlineBecause: policy.offlineBecause }),
    bootEntryGate(name),
    ...(role === 'controlplane'
      ? [
          etcdQuorumGate({ name, queryEtcd, outageBecause: policy.outageBecause }),
          oneControlPlaneGate(name, controlPlanes, kube),
        ]
      : []),
    nodesReadyGate(batch, kube),
    claim.gate,
  ];
}
