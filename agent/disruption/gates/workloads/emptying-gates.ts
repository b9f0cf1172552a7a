import type { Gate } from '../../../../core/plan/gate.ts';
import type { UseKube } from '../../../../rack/access/cluster-access.ts';
import { daemonSetsGate } from './daemon-sets-gate.ts';
import { nodesReadyGate } from './neighbours-gate.ts';
import { cephLonghornGate } from './other-storage-gate.ts';
import { helmRolloutGate } from './rollout-gate.ts';

/** The gates that must pass before these nodes are drained, in evaluation order. */
export const drainGates = (batch: readonly string[], kube: UseKube): readonly Gate[] => [
  nodesReadyGate(batch, kube),
  daemonSetsGate({ beside: batch }, kube),
  cephLonghornGate(kube),
  helmRolloutGate(kube),
];
