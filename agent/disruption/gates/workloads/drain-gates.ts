import type { Gate } from '../../../../core/plan/gate.ts';
import type { UseKube } from '../../../../rack/access/cluster-access.ts';
import { cephLonghornGate } from './ceph-longhorn-gate.ts';
import { daemonSetsGate } from './daemon-sets-gate.ts';
import { helmRolloutGate } from './helm-rollout-gate.ts';
import { nodesReadyGate } from './nodes-ready-gate.ts';

/** The gates that must pass before these nodes are drained, in evaluation order. */
export const drainGates = (batch: readonly string[], kube: UseKube): readonly Gate[] => [
  nodesReadyGate(batch, kube),
  daemonSetsGate({ beside: batch }, kube),
  cephLonghornGate(kube),
  helmRolloutGate(kube),
];
