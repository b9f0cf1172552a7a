import { ensureMachine } from '../../../rack/machines/choosing/ensure-machine.ts';
import { runProposal } from '../../../rack/run/operate.ts';
import { isSilent, told } from '../../status/cluster-facts.ts';
import { copyElsewhere } from '../out-of-service/copy-elsewhere.ts';
import { proposeInService, proposeOutOfService } from '../out-of-service/propose-service.ts';
import type { RecoveryCase } from '../recovery-case.ts';
import { ailment } from './ailment.ts';

/**
 * A worker answers neither us nor Kubernetes. By its cause and not by a timer: one whose kubelet reports has lost our network alone, and
 * its pods are well.
 */
export const workerDead: RecoveryCase = {
  kind: 'worker-dead',
  find({ machines, kubernetes }) {
    const nodes = told(kubernetes)?.nodes ?? [];
    for (const { name, role, address, talos } of machines) {
      const node = nodes.find((one) => one.name === name);
      if (role !== 'worker' || !isSilent(talos) || node?.problem === undefined || node.isOutOfService) continue;
      return {
        machine: name,
        says: `${name} is dead: its pods wait for it, and so do those that need its volumes`,
        evidence: [`${address}: ${talos.silence}`, `Kubernetes: ${node.problem}`],
      };
    }
    return undefined;
  },
  recover: async (rack, { machine = '' }, wish) =>
    runProposal(rack, await proposeOutOfService(rack, ensureMachine(rack.options.rackFile.spec, machine), wish)),
};

/** A machine that was out of service is there again. */
export const machineBack: RecoveryCase = {
  kind: 'machine-back',
  find({ machines, kubernetes }) {
    const node = told(kubernetes)?.nodes.find(
      ({ name, isOutOfService, problem }) =>
        isOutOfService && problem === undefined && machines.some((one) => one.name === name && !isSilent(one.talos)),
    );
    if (node === undefined) return undefined;
    const says = `${node.name} is back, and Kubernetes sends it no pods: it was called dead`;
    return { machine: node.name, says, evidence: [`Kubernetes: ${node.name} is Ready, and out of service`] };
  },
  recover: async (rack, { machine = '' }, wish) =>
    runProposal(rack, await proposeInService(rack, ensureMachine(rack.options.rackFile.spec, machine), wish)),
};

/** Whether a machine is back soon only its operator knows: he says no to this plan then. */
export const workerAway: RecoveryCase = ailment({
  kind: 'worker-away',
  seenBy({ name }, { shortages }) {
    const volumes = shortages?.get(name) ?? [];
    return volumes.length === 0 ? undefined : `${volumes.length} without all copies: ${volumes.slice(0, 5).join(', ')}`;
  },
  says: 'is out of service, and volumes lack its copies: unless it is back soon, they need others',
  recover: (rack, { machine = '' }, wish) =>
    copyElsewhere(rack, ensureMachine(rack.options.rackFile.spec, machine), wish),
});
