import { ensureMachine } from '../../../rack/machines/choosing/ensure-machine.ts';
import { machinesOnly } from '../../node/add/machines-only.ts';
import { replaceMachine } from '../../node/replace/replace-machine.ts';
import { isSilent, told } from '../../status/cluster-facts.ts';
import { etcdMembership } from '../../status/etcd-membership.ts';
import type { RecoveryCase } from '../recovery-case.ts';

/** A control plane answers nobody, and the others have a majority of etcd: it is replaced. */
export const controlPlaneDead: RecoveryCase = {
  kind: 'control-plane-dead',
  find(facts) {
    const { members, majority, voting, hasLeader } = etcdMembership(facts);
    const voters = members.filter(({ isLearner }) => !isLearner).length;
    const dead = members.find(
      ({ machine, voice }) => voice === undefined && machine !== undefined && isSilent(machine.talos),
    );
    if (!hasLeader || voting < majority || dead?.machine === undefined) return undefined;
    const { name, address, talos } = dead.machine;
    const node = told(facts.kubernetes)?.nodes.find((one) => one.name === name);
    return {
      machine: name,
      says: `${name} is dead, and etcd has its majority: nothing is lost, and ${spareOf(voting - majority)}`,
      evidence: [
        `${address}: ${isSilent(talos) ? talos.silence : ''}`,
        `etcd: ${voting} of ${voters} members vote, ${majority} are needed`,
        ...(node === undefined ? [] : [`Kubernetes: ${node.problem ?? `${name} is Ready, as it was a minute ago`}`]),
        ...(facts.switches?.get(name) === 'off' ? [`its switch says off: try rackwright power on ${name} first`] : []),
      ],
    };
  },
  recover: (rack, { machine = '' }, wish) =>
    replaceMachine(
      rack,
      ensureMachine(rack.options.rackFile.spec, machine),
      machinesOnly(wish, rack.options.rackFile.spec.name),
    ),
};

const spareOf = (count: number) =>
  count > 0 ? `${count} more may fail` : 'no other control plane may fail until it is replaced';
