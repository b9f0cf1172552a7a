import { runProposal } from '../../../../rack/run/operate.ts';
import { proposeSteps } from '../../../../rack/run/propose-steps.ts';
import { memberDeps } from '../../../etcd/member/member-deps.ts';
import { stuckMemberPlan } from '../../../etcd/member/stuck-member-plan.ts';
import { isTimeout, responseOf } from '../../../status/cluster-facts.ts';
import { type EtcdMemberState, etcdMembership } from '../../../status/etcd-membership.ts';
import type { RecoveryCase, RecoveryFacts } from '../../recovery-case.ts';

function stuckOf(facts: RecoveryFacts) {
  const { members, hasLeader } = etcdMembership(facts);
  const isDown = ({ voice, machine }: EtcdMemberState) =>
    voice === undefined && ['running', 'booting'].includes(responseOf(machine?.talos)?.stage ?? '');
  const down = members.filter(isDown);
  const seat =
    members.find(({ isLearner }) => isLearner) ?? down.find(({ machine }) => !isTimeout(machine?.etcd)) ?? down[0];
  return hasLeader && seat?.id !== undefined ? { ...seat, id: seat.id } : undefined;
}

/**
 * A member never becomes a voter: a stuck learner, or one whose etcd does not start, for example after failing its
 * initial corruption check.
 */
export const etcdMemberStuck: RecoveryCase = {
  kind: 'etcd-member-stuck',
  find(facts) {
    const seat = stuckOf(facts);
    return (
      seat && {
        ...(seat.machine && { machine: seat.machine.name }),
        isUnproven: !seat.isLearner && isTimeout(seat.machine?.etcd),
        says: `etcd is waiting for ${seat.name}; until then no other control plane can join or go down`,
        evidence: [seat.isLearner ? 'it is a learner' : 'Talos is reachable, but etcd is not'],
      }
    );
  },
  async recover(rack, { machine }, { approval }, facts) {
    const deps = memberDeps(rack);
    const seat = stuckOf(facts);
    const machines = deps.controlPlanes.filter(({ name }) => name === machine);
    const losing = { names: machines.map(({ name }) => name), does: 'discards the etcd data on' };
    const plan = seat === undefined ? [] : stuckMemberPlan(seat, deps);
    const proposal = await proposeSteps(rack, plan, {
      machines,
      approval,
      losing,
      done: 'the stuck member was removed; etcd has one member missing',
    });
    return runProposal(rack, { ...proposal, next: 'rackwright recover' });
  },
};
