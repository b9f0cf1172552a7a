import { corruptMembers } from '../../../../rack/access/corrupt-members.ts';
import { runProposal } from '../../../../rack/run/operate.ts';
import { proposeSteps } from '../../../../rack/run/propose-steps.ts';
import { corruptMemberPlan } from '../../../etcd/member/corrupt-member-plan.ts';
import { memberDeps } from '../../../etcd/member/member-deps.ts';
import { responseOf } from '../../../status/cluster-facts.ts';
import { etcdMembership } from '../../../status/etcd-membership.ts';
import type { RecoveryCase, RecoveryFacts } from '../../recovery-case.ts';
import { manualRecovery } from '../manual-recovery.ts';

const errorsOf = ({ machines }: RecoveryFacts) => [
  ...new Set(machines.flatMap(({ etcd }) => responseOf(etcd)?.errors ?? [])),
];

/** Returns the single member that the CORRUPT alarm names. `seat` is absent if it has already left. */
function corruptMemberOf(facts: RecoveryFacts) {
  const [id, ...more] = corruptMembers(errorsOf(facts));
  if (id === undefined || id === 0n || more.length > 0) return undefined;
  return { id, seat: etcdMembership(facts).members.find((one) => (one.id ?? one.voice?.id) === id) };
}

/** One member's data differs from the majority's. It is removed, and resyncs when it rejoins. */
export const etcdCorrupt: RecoveryCase = {
  kind: 'etcd-corrupt',
  find(facts) {
    const evidence = errorsOf(facts)
      .filter((error) => error.includes('CORRUPT'))
      .map((error) => error.trim());
    if (evidence.length === 0) return undefined;
    const machine = corruptMemberOf(facts)?.seat?.machine?.name;
    const message = `etcd has detected corrupt data on ${machine ?? 'a member'} and rejects writes`;
    return { says: message, evidence, ...(machine === undefined ? {} : { machine }) };
  },
  async recover(rack, { says: message, machine }, { approval }, facts) {
    const culprit = corruptMemberOf(facts);
    if (culprit === undefined)
      throw manualRecovery({
        says: `${message}; the alarm does not identify a single member`,
        remedy:
          "Do not disarm the alarm yet. talosctl logs etcd on the leader shows each member's hash. Remove the members that differ from the majority (talosctl etcd leave), then run talosctl etcd alarm disarm and rackwright recover.",
      });
    const { id, seat } = culprit;
    const deps = memberDeps(rack);
    const machines = deps.controlPlanes.filter(({ name }) => name === machine);
    const entry = seat?.voice === undefined ? undefined : machines[0];
    const plan = corruptMemberPlan({ id, entry, name: machine ?? `member ${id.toString(16)}` }, deps);
    const losing = { names: machines.map(({ name }) => name), does: 'discards the etcd data on' };
    const proposal = await proposeSteps(rack, plan, {
      machines,
      approval,
      losing,
      done: 'etcd accepts writes again, with one member missing',
    });
    return runProposal(rack, { ...proposal, next: 'rackwright recover' });
  },
};
