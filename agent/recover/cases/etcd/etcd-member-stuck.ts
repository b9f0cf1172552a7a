import { runProposal } from '../../../../rack/run/operate.ts';
import { proposeSteps } from '../../../../rack/run/propose-steps.ts';
import { memberSite } from '../../../mend-member/member-site.ts';
import { stuckMemberPlan } from '../../../mend-member/stuck-member-plan.ts';
import { told } from '../../../status/cluster-facts.ts';
import { type EtcdSeat, etcdMembership } from '../../../status/etcd-membership.ts';
import type { RecoveryCase, RecoveryFacts } from '../../recovery-case.ts';
import { ailment } from '../ailment.ts';
import { tell } from '../by-hand.ts';
import { quorumLost } from './quorum-lost.ts';

function stuckOf(facts: RecoveryFacts) {
  const { members, hasLeader } = etcdMembership(facts);
  const isDown = ({ voice, machine }: EtcdSeat) =>
    voice === undefined && ['running', 'booting'].includes(told(machine?.talos)?.stage ?? '');
  const seat = members.find(({ isLearner }) => isLearner) ?? members.find(isDown);
  return hasLeader && seat?.id !== undefined ? { ...seat, id: seat.id } : undefined;
}

/** A member does not come to vote: a learner, or one whose etcd does not start, as after its own check of its data has failed. */
export const etcdMemberStuck: RecoveryCase = {
  kind: 'etcd-member-stuck',
  find(facts) {
    const seat = stuckOf(facts);
    return (
      seat && {
        ...(seat.machine && { machine: seat.machine.name }),
        says: `etcd waits for ${seat.name}, and no other control plane may join or go down meanwhile`,
        evidence: [seat.isLearner ? 'it is a learner' : 'its Talos answers, its etcd does not'],
      }
    );
  },
  async recover(rack, { machine }, { approval }, facts) {
    const site = memberSite(rack);
    const seat = stuckOf(facts);
    const machines = site.controlPlanes.filter(({ name }) => name === machine);
    const losing = { names: machines.map(({ name }) => name), does: 'gives up the data of etcd on' };
    const plan = seat === undefined ? [] : stuckMemberPlan(seat, site);
    const proposal = await proposeSteps(rack, plan, {
      machines,
      approval,
      losing,
      done: 'etcd waits for nobody, and lacks a member',
    });
    return runProposal(rack, { ...proposal, next: 'rackwright recover' });
  },
};

/** A member that is well and does not reach the others: taking it out would mend nothing. */
export const etcdCutOff: RecoveryCase = ailment({
  kind: 'etcd-cut-off',
  seenBy: ({ etcd }, facts) =>
    told(etcd)?.hasLeader === false && (etcdMembership(facts).hasLeader || quorumLost.find(facts) === undefined)
      ? 'its etcd answers, and knows no leader'
      : undefined,
  says: 'does not reach the other members of etcd, or they are choosing a leader just now',
  recover: tell(
    ({ machine = '' }) =>
      `Let ${machine} and the other control planes reach each other on TCP port 2380: it catches up by itself. talosctl logs etcd names whom it misses.`,
  ),
});
