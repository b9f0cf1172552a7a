import { ensureMachine } from '../../../rack/machines/choosing/ensure-machine.ts';
import { machinesOnly } from '../../node/add/machines-only.ts';
import { replaceMachine } from '../../node/replace/replace-machine.ts';
import { told } from '../../status/cluster-facts.ts';
import { etcdMembership } from '../../status/etcd-membership.ts';
import type { RecoveryCase } from '../recovery-case.ts';

/** A dead control plane was taken out, and nobody has its place yet. */
export const controlPlaneMissing: RecoveryCase = {
  kind: 'control-plane-missing',
  find(facts) {
    const { members, hasLeader } = etcdMembership(facts);
    const removed = told(facts.memory)?.removed.filter(({ isReplaced }) => !isReplaced) ?? [];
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
      says: `${name} was taken out of the cluster, and no other machine has its place yet`,
      evidence: [`removed on ${was.at} (${was.macs.join(' ')})`, `etcd has ${members.length} members`],
    };
  },
  recover: (rack, { machine = '' }, wish) =>
    replaceMachine(
      rack,
      ensureMachine(rack.options.rackFile.spec, machine),
      machinesOnly(wish, rack.options.rackFile.spec.name),
    ),
};
