import { plural } from '../../../core/values/plural.ts';
import { ensureMachine } from '../../../rack/machines/matching/ensure-machine.ts';
import { withoutClusterConfirmation } from '../../node/add/without-cluster-confirmation.ts';
import { replaceMachine } from '../../node/replace/replace-machine.ts';
import { isKubeletAlive, isNoResponse, isTimeout, nodeOf } from '../../status/cluster-facts.ts';
import { etcdMembership } from '../../status/etcd-membership.ts';
import type { RecoveryCase } from '../recovery-case.ts';

/** A control plane is unreachable while etcd still has quorum. It is replaced. */
export const controlPlaneDead: RecoveryCase = {
  kind: 'control-plane-dead',
  find(facts) {
    const { members, majority, voting, hasLeader } = etcdMembership(facts);
    const voters = members.filter(({ isLearner }) => !isLearner).length;
    const dead = members.find(
      ({ machine, voice }) => voice === undefined && machine !== undefined && isNoResponse(machine.talos),
    );
    if (!hasLeader || voting < majority || dead?.machine === undefined) return undefined;
    const { name, address, talos } = dead.machine;
    const node = nodeOf(facts, name);
    const isConfirmed = facts.switches?.get(name) === 'off' || (node !== undefined && !isKubeletAlive(node));
    return {
      ...(isTimeout(talos) && !isConfirmed && { isUnproven: true }),
      machine: name,
      says: `${name} is dead, but etcd has quorum: no data is lost, and ${describeFaultTolerance(voting - majority)}`,
      evidence: [
        `${address}: ${isNoResponse(talos) ? talos.silence : ''}`,
        `etcd: ${voting}/${voters} members voting, quorum ${majority}`,
        ...(node === undefined ? [] : [`Kubernetes: ${node.problem ?? `${name} is Ready (this can lag by a minute)`}`]),
        ...(facts.switches?.get(name) === 'off'
          ? [`its power control reports off: try rackwright power on ${name} first`]
          : []),
      ],
    };
  },
  recover: (rack, { machine = '' }, policy) =>
    replaceMachine(
      rack,
      ensureMachine(rack.options.rackFile.spec, machine),
      withoutClusterConfirmation(policy, rack.options.rackFile.spec.name),
    ),
};

const describeFaultTolerance = (count: number) =>
  count > 0
    ? `etcd tolerates ${plural(count, 'more failure')}`
    : 'etcd tolerates no further failure until it is replaced';
