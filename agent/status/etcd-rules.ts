import { plural } from '../../core/values/plural.ts';
import {
  activeRunOf,
  isNoResponse,
  isRackUnreachable,
  isTimeout,
  type MachineFacts,
  responseOf,
} from './cluster-facts.ts';
import { type EtcdMemberState, etcdMembership } from './etcd-membership.ts';
import { retryWithLongerTimeout } from './next-commands.ts';
import { aboutMachine, type StatusProblem, type StatusRule } from './status-rule.ts';

/**
 * Status rules for etcd. None relies on a request that needs quorum: without quorum a real member hangs on those for 14
 * s, but reports immediately that it has no leader.
 */
export const etcdRules: readonly StatusRule[] = [
  {
    kind: 'etcd-silent',
    part: 'etcd',
    severity: 'critical',
    find({ machines, kubernetes }, next) {
      const controlPlanes = machines.filter(({ role }) => role === 'controlplane');
      const [first] = controlPlanes;
      if (
        first === undefined ||
        isRackUnreachable(machines) ||
        controlPlanes.some(({ etcd }) => responseOf(etcd) !== undefined)
      )
        return [];
      const isTimedOut = controlPlanes.some(({ etcd }) => isTimeout(etcd));
      // The API server needs quorum to read the nodes.
      const isApiUp = !isNoResponse(kubernetes);
      return [
        {
          severity: isApiUp || !etcdMembership({ machines }).isQuorumRuledOut ? 'warning' : 'critical',
          machines: controlPlanes.map(({ name }) => name),
          isUnknown: true,
          says: `No etcd member ${isTimedOut ? 'responded in time' : 'is reachable'} (${namesOf(controlPlanes)})${isApiUp ? ', but Kubernetes responds' : ': quorum is unknown'}.`,
          next: isTimedOut ? retryWithLongerTimeout(next) : next.rackwright(`describe machine ${first.name}`),
        },
      ];
    },
  },
  {
    kind: 'etcd-majority-lost',
    part: 'etcd',
    severity: 'critical',
    find(facts, next) {
      const { members, majority, hasLeader, isQuorumRuledOut } = etcdMembership(facts);
      const voters = members.filter(({ isLearner }) => !isLearner);
      const answering = voters.filter(({ voice }) => voice !== undefined);
      if (hasLeader || answering.length === 0 || answering.length >= majority) return [];
      const away = voters.filter(({ voice }) => voice === undefined);
      const machines = away.map(({ name }) => name);
      const isApiUp = !isNoResponse(facts.kubernetes);
      if (!isQuorumRuledOut || (isApiUp && away.some(({ machine }) => isTimeout(machine?.etcd)))) {
        const message = `etcd has no leader on ${namesOf(answering)} and timed out on ${namesOf(away)}${isApiUp ? ', but Kubernetes responds: quorum is unknown' : ': quorum is lost unless they are only slow'}.`;
        return [{ severity: 'warning', machines, isUnknown: true, says: message, next: retryWithLongerTimeout(next) }];
      }
      const message =
        `etcd quorum lost: ${answering.length}/${voters.length} members reachable, ${majority} required. Nothing in the ` +
        `cluster can change without at least ${majority - answering.length} of ${namesOf(away)}.`;
      return [{ machines, says: message, next: next.rackwright('recover', '--dry-run') }];
    },
  },
  {
    kind: 'etcd-leaderless',
    part: 'etcd',
    severity: 'critical',
    find(facts, { talosctl }) {
      const { members, majority, hasLeader } = etcdMembership(facts);
      const answering = members.filter(({ isLearner, voice }) => !isLearner && voice !== undefined);
      const [first] = answering;
      if (hasLeader || first?.machine === undefined || answering.length < majority) return [];
      const message = `etcd has no leader with ${plural(answering.length, 'member')} reachable: an election is in progress, or the members cannot reach each other.`;
      return [{ says: message, next: talosctl(first.machine.address, 'logs etcd') }];
    },
  },
  {
    kind: 'etcd-error',
    part: 'etcd',
    severity: 'critical',
    find: (facts, { talosctl }) =>
      etcdMembership(facts).members.flatMap(({ name, machine, voice }) => {
        // A missing leader has its own rule.
        const errors = voice?.errors.filter((error) => !error.includes('no leader')) ?? [];
        if (errors.length === 0 || machine === undefined) return [];
        return [
          {
            ...aboutMachine(name),
            says: `etcd on ${name} reports ${errors.join('; ')}.`,
            next: talosctl(machine.address, 'etcd alarm list'),
          },
        ];
      }),
  },
  {
    kind: 'etcd-member-away',
    part: 'etcd',
    severity: 'warning',
    find(facts, next) {
      const { rackwright, talosctl } = next;
      const { members, majority, voting, hasLeader } = etcdMembership(facts);
      if (!hasLeader) return [];
      const rest = describeFaultTolerance(voting - majority);
      return members
        .filter(({ voice }) => voice?.hasLeader !== true)
        .map(({ name, machine, voice }): StatusProblem => {
          if (isTimeout(machine?.etcd)) {
            const message = `etcd on ${name} timed out, so it is unknown whether it votes; without it, ${rest}.`;
            return { ...aboutMachine(name), isUnknown: true, says: message, next: retryWithLongerTimeout(next) };
          }
          const message = `${name} is not participating in etcd${voice === undefined ? '' : ': it cannot reach the other members'}; ${rest}.`;
          const problem = { ...aboutMachine(name), says: message };
          if (machine === undefined) return { ...problem, next: talosctl(addressOfAny(members), 'etcd members') };
          if (!isNoResponse(machine.talos)) return { ...problem, next: talosctl(machine.address, 'service etcd') };
          return activeRunOf(facts) === undefined ? { ...problem, next: rackwright('recover', '--dry-run') } : problem;
        });
    },
  },
  {
    kind: 'etcd-members-unknown',
    part: 'etcd',
    severity: 'warning',
    find(facts, next) {
      const { hasLeader, isListed } = etcdMembership(facts);
      const message = 'etcd has a leader, but no member returned the member list.';
      return hasLeader && !isListed ? [{ isUnknown: true, says: message, next: retryWithLongerTimeout(next) }] : [];
    },
  },
  {
    kind: 'etcd-not-a-member',
    part: 'etcd',
    severity: 'warning',
    find(facts, { talosctl }) {
      const { members, hasLeader } = etcdMembership(facts);
      if (!hasLeader) return [];
      const left = facts.machines.filter(
        ({ name, role, talos }) =>
          role === 'controlplane' &&
          responseOf(talos)?.stage === 'running' &&
          !members.some((seat) => seat.machine?.name === name),
      );
      return left.map(({ name, address }) => ({
        ...aboutMachine(name),
        says: `${name} is a control plane, but not an etcd member.`,
        next: talosctl(address, 'service etcd'),
      }));
    },
  },
  {
    kind: 'etcd-learner',
    part: 'etcd',
    severity: 'warning',
    find: (facts, { talosctl }) => {
      const { members } = etcdMembership(facts);
      return members
        .filter(({ isLearner, voice }) => isLearner && voice !== undefined)
        .map(({ name }) => ({
          ...aboutMachine(name),
          says: `${name} is an etcd learner and does not vote yet.`,
          next: talosctl(addressOfAny(members), 'etcd members'),
        }));
    },
  },
];

/**
 * Describes the remaining fault tolerance. `spare` is the number of reachable voters beyond quorum. If it is negative,
 * a member that still reports a leader may not have noticed the loss yet.
 */
function describeFaultTolerance(spare: number): string {
  if (spare > 0) return `etcd tolerates ${plural(spare, 'more failure')}`;
  return spare === 0 ? 'one more failure loses quorum' : 'quorum may already be lost';
}

const addressOfAny = (members: readonly EtcdMemberState[]): string =>
  members.find(({ voice }) => voice?.hasLeader === true)?.machine?.address ?? '';

const namesOf = (those: readonly Pick<MachineFacts, 'name'>[]) => those.map(({ name }) => name).join(', ');
