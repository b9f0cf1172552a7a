import type { Gate } from '../../core/plan/gate.ts';
import { inSequence } from '../../core/plan/in-sequence.ts';
import type { Plan } from '../../core/plan/step.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import type { RotatableCa } from '../../talos/index.ts';
import { backupDeps } from '../etcd/backup/backup-deps.ts';
import { backupStep } from '../etcd/backup/backup-step.ts';
import { peersReadyGate } from '../upgrade/kubernetes/peers-ready-gate.ts';
import { allNodesGate } from './all-nodes-gate.ts';
import { changeTrust } from './change-trust.ts';
import { localCaSteps } from './local-ca-steps.ts';
import { oldPodsGate } from './old-pods-gate.ts';
import { type RotationPhase, rotationPhases } from './rotation-phases.ts';

/**
 * The steps of a CA rotation, in sequence. `machines` must list the control planes first, because they sign the
 * workers' certificates.
 */
export function rotationPlan(rack: OpenRack, authority: RotatableCa, machines: readonly MachineSpec[]): Plan {
  const { claim, cluster, journal } = rack;
  const { accept, issue, retire } = rotationPhases;
  const { mint, adopt, forget } = localCaSteps(rack, authority);
  const isKubernetes = authority === 'kubernetesCa';
  const controlPlanes = machines.filter(({ role }) => role === 'controlplane');
  const allNodes = allNodesGate(
    cluster.kube,
    machines.map(({ name }) => name),
  );
  const gatesOf = (entry: MachineSpec): readonly Gate[] =>
    isKubernetes && entry.role === 'controlplane'
      ? [
          peersReadyGate(
            'kube-apiserver',
            controlPlanes.filter((one) => one !== entry),
            cluster,
          ),
        ]
      : [];
  const stepsForPhase = (phase: RotationPhase) =>
    machines.map((entry) => changeTrust(rack, entry, phase, [...gatesOf(entry), allNodes, claim.gate]));
  const accepted = stepsForPhase(accept);
  const acceptedAt = () =>
    journal.entries.findLast(({ record }) => record.type === 'step.confirmed' && record.step === accepted.at(-1)?.id)
      ?.at;
  const steps = [
    claim.step,
    backupStep({ ...backupDeps(rack), after: [] }),
    { ...mint, gates: [allNodes] },
    ...accepted,
    { ...adopt, gates: isKubernetes ? [oldPodsGate(cluster.kube, acceptedAt)] : [] },
    ...stepsForPhase(issue),
    ...stepsForPhase(retire),
    forget,
  ];
  return inSequence(steps);
}
