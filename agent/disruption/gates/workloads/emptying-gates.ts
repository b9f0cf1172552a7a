import type { Gate } from '../../../../core/plan/gate.ts';
import type { UseKube } from '../../../../rack/access/cluster-access.ts';
import { daemonSetsGate } from './daemon-sets-gate.ts';
import { neighboursGate } from './neighbours-gate.ts';
import { otherStorageGate } from './other-storage-gate.ts';
import { rolloutGate } from './rollout-gate.ts';

/** The gates that must pass before these nodes are drained, in evaluation order. */
export const emptyingGates = (beside: readonly string[], kube: UseKube): readonly Gate[] => [
  neighboursGate(beside, kube),
  daemonSetsGate({ beside }, kube),
  otherStorageGate(kube),
  rolloutGate(kube),
];
