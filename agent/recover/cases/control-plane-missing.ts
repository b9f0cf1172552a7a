import { plural } from '../../../core/values/plural.ts';
import { ensureMachine } from '../../../rack/machines/matching/ensure-machine.ts';
import { withoutClusterConfirmation } from '../../node/add/without-cluster-confirmation.ts';
import { replaceMachine } from '../../node/replace/replace-machine.ts';
import { responseOf } from '../../status/cluster-facts.ts';
import { etcdMembership } from '../../status/etcd-membership.ts';
import type { RecoveryCase } from '../recovery-case.ts';

/** A dead control plane was removed and has not been replaced yet. */
export const controlPlaneMissing: RecoveryCase = {
  kind: 'control-plane-missing',
  find(facts) {
    const { members, hasLeader } = etcdMembership(facts);
    const removed = responseOf(facts.memory)?.removed.filter(({ isReplaced }) => !isReplaced) ?? [];
    const missing = facts.machines.find(
      ({ name, role }) =>
        role === 'controlplane' &&
        removed.some((one) => one.name === name) &&
        !members.some(({ machine }) => machine?.name === name),
    );
    const was = removed.find(({ name }) => name === missing?.name);
    if (!hasLeader || missing === undefined || was === undefined) return undefined;
    const { name } = missing;
    return {
      machine: name,
      says: `${name} was removed from the cluster and has not been replaced yet`,
      evidence: [`removed on ${was.at} (${was.macs.join(' ')})`, `etcd has ${plural(members.length, 'member')}`],
    };
  },
  recover: (rack, { machine = '' }, policy) =>
    replaceMachine(
      rack,
      ensureMachine(rack.options.rackFile.spec, machine),
      withoutClusterConfirmation(policy, rack.options.rackFile.spec.name),
    ),
};
