import { corruptMembers } from '../../../../rack/access/corrupt-members.ts';
import { runProposal } from '../../../../rack/run/operate.ts';
import { proposeSteps } from '../../../../rack/run/propose-steps.ts';
import { corruptMemberPlan } from '../../../etcd/member/corrupt-member-plan.ts';
import { memberSite } from '../../../etcd/member/member-site.ts';
import { told } from '../../../status/cluster-facts.ts';
import { etcdMembership } from '../../../status/etcd-membership.ts';
import type { RecoveryCase, RecoveryFacts } from '../../recovery-case.ts';
import { byHand } from '../by-hand.ts';

const errorsOf = ({ machines }: RecoveryFacts) => [
  ...new Set(machines.flatMap(({ etcd }) => told(etcd)?.errors ?? [])),
];

/** The one member that the alarm names; it has no seat when it has left already. */
function culpritOf(facts: RecoveryFacts) {
  const [id, ...more] = corruptMembers(errorsOf(facts));
  if (id === undefined || id === 0n || more.length > 0) return undefined;
  return { id, seat: etcdMembership(facts).members.find((one) => (one.id ?? one.voice?.id) === id) };
}

/** One member has other data than the majority: it leaves, and learns them anew. */
export const etcdCorrupt: RecoveryCase = {
  kind: 'etcd-corrupt',
  find(facts) {
    const evidence = errorsOf(facts)
      .filter((error) => error.includes('CORRUPT'))
      .map((error) => error.trim());
    if (evidence.length === 0) return undefined;
    const machine = culpritOf(facts)?.seat?.machine?.name;
    const says = `etcd has found other data on ${machine ?? 'a member'} than on the others, and takes no writes`;
    return { says, evidence, ...(machine === undefined ? {} : { machine }) };
  },
  async recover(rack, { says, machine }, { approval }, facts) {
    const culprit = culpritOf(facts);
    if (culprit === undefined)
      throw byHand({
        says: `${says}; it does not name a single one`,
        remedy:
          'Leave the alarm as it is. talosctl logs etcd on the leader has the hash of each member: let those leave that differ from the majority (talosctl etcd leave), then talosctl etcd alarm disarm and rackwright recover.',
      });
    const { id, seat } = culprit;
    const deps = memberSite(rack);
    const machines = deps.controlPlanes.filter(({ name }) => name === machine);
    const entry = seat?.voice === undefined ? undefined : machines[0];
    const plan = corruptMemberPlan({ id, entry, name: machine ?? `the member ${id.toString(16)}` }, deps);
    const losing = { names: machines.map(({ name }) => name), does: 'gives up the data of etcd on' };
    const proposal = await proposeSteps(rack, plan, {
      machines,
      approval,
      losing,
      done: 'etcd takes writes again, and lacks a member',
    });
    return runProposal(rack, { ...proposal, next: 'rackwright recover' });
  },
};
