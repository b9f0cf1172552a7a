import { plural } from '../../../core/values/plural.ts';
import { ensureMachine } from '../../../rack/machines/matching/ensure-machine.ts';
import { runProposal } from '../../../rack/run/operate.ts';
import { isKubeletAlive, isNoResponse, nodeOf, responseOf } from '../../status/cluster-facts.ts';
import { proposeInService, proposeOutOfService } from '../out-of-service/propose-service.ts';
import { replicateElsewhere } from '../out-of-service/replicate-elsewhere.ts';
import type { RecoveryCase } from '../recovery-case.ts';
import { perMachineCase } from './per-machine-case.ts';

/**
 * A worker is unreachable for both Rackwright and Kubernetes. Decided by evidence, not by a timer: if its kubelet still
 * reports, only this computer has lost contact and its pods are fine.
 */
export const workerDead: RecoveryCase = {
  kind: 'worker-dead',
  find(facts) {
    for (const { name, role, address, talos } of facts.machines) {
      if (role !== 'worker' || !isNoResponse(talos)) continue;
      const node = nodeOf(facts, name);
      if (node?.problem === undefined || node.isOutOfService) continue;
      return {
        ...(talos.failure === 'timeout' && isKubeletAlive(node) && { isUnproven: true }),
        machine: name,
        says: `${name} is dead: its pods are stuck, and so are pods that need its volumes`,
        evidence: [`${address}: ${talos.silence}`, `Kubernetes: ${node.problem}`],
      };
    }
    return undefined;
  },
  recover: async (rack, { machine = '' }, policy) =>
    runProposal(rack, await proposeOutOfService(rack, ensureMachine(rack.options.rackFile.spec, machine), policy)),
};

/** A machine that was taken out of service is reachable again. */
export const machineBack: RecoveryCase = {
  kind: 'machine-back',
  find({ machines, kubernetes }) {
    const node = responseOf(kubernetes)?.nodes.find(
      ({ name, isOutOfService, problem }) =>
        isOutOfService &&
        problem === undefined &&
        machines.some((one) => one.name === name && !isNoResponse(one.talos)),
    );
    if (node === undefined) return undefined;
    const message = `${node.name} is back, but gets no pods because it is tainted out-of-service`;
    return { machine: node.name, says: message, evidence: [`Kubernetes: ${node.name} is Ready and out of service`] };
  },
  recover: async (rack, { machine = '' }, policy) =>
    runProposal(rack, await proposeInService(rack, ensureMachine(rack.options.rackFile.spec, machine), policy)),
};

/**
 * Volumes lack the replicas of an out-of-service worker. Only the operator knows whether it will be back soon, and can
 * decline the plan if so.
 */
export const workerAway: RecoveryCase = perMachineCase({
  kind: 'worker-away',
  seenBy({ name }, { shortages }) {
    const volumes = shortages?.get(name) ?? [];
    return volumes.length === 0
      ? undefined
      : `${plural(volumes.length, 'volume')} missing replicas: ${volumes.slice(0, 5).join(', ')}`;
  },
  says: 'is out of service, and volumes are missing its replicas: unless it is back soon, they need new ones',
  recover: (rack, { machine = '' }, policy) =>
    replicateElsewhere(rack, ensureMachine(rack.options.rackFile.spec, machine), policy),
});
