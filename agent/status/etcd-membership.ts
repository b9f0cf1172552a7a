import { type ClusterFacts, type EtcdMemberView, isTimeout, type MachineFacts, responseOf } from './cluster-facts.ts';

/** The state of the etcd cluster, combined from each member's own view. */
export interface EtcdMembership {
  /** Voters and learners as a member lists them, or else the control planes in the rack file. */
  readonly members: readonly EtcdMemberState[];
  /** A member returned the member list. */
  readonly isListed: boolean;
  /** The quorum: the number of votes needed for a write. */
  readonly majority: number;
  /** The number of reachable voters that have a leader. */
  readonly voting: number;
  /** Some reachable member has a leader, which a quorum must have elected. */
  readonly hasLeader: boolean;
  /** No member has a leader, and those that timed out are too few to form a quorum among themselves. */
  readonly isQuorumRuledOut: boolean;
}

export interface EtcdMemberState {
  /** Absent if no member list is available. */
  readonly id?: bigint;
  readonly name: string;
  readonly isLearner: boolean;
  /** The member's machine in the rack file. */
  readonly machine?: MachineFacts;
  /** Absent if the member is unreachable. */
  readonly voice?: EtcdMemberView;
}

export function etcdMembership({ machines }: Pick<ClusterFacts, 'machines'>): EtcdMembership {
  const controlPlanes = machines.filter(({ role }) => role === 'controlplane');
  const controlPlaneMembers = controlPlanes.map((machine) => {
    const voice = responseOf(machine.etcd);
    return { name: machine.name, isLearner: false, machine, ...(voice === undefined ? {} : { voice }) };
  });
  const views = controlPlaneMembers.flatMap(({ voice }) => voice ?? []);
  const list = views.find((one) => one.members !== undefined)?.members;
  const members = list?.map(({ id, hostname, isLearner }): EtcdMemberState => {
    // Match by ID: a dead member and a live one may have the same name.
    const own = controlPlaneMembers.find(({ voice }) => voice?.id === id);
    const named = controlPlaneMembers.find(({ name }) => name === hostname)?.machine;
    if (own !== undefined) return { ...own, id, isLearner };
    return {
      id,
      name: hostname || 'an unnamed member',
      isLearner,
      ...(named === undefined ? {} : { machine: named }),
    };
  });
  const all = members ?? controlPlaneMembers;
  const voters = all.filter(({ isLearner }) => !isLearner);
  const majority = Math.floor(voters.length / 2) + 1;
  const hasLeader = views.some((one) => one.hasLeader);
  const mayVote = ({ machine }: EtcdMemberState) => isTimeout(machine?.etcd);
  return {
    members: all,
    isListed: members !== undefined,
    majority,
    voting: voters.filter(({ voice }) => voice?.hasLeader === true).length,
    hasLeader,
    isQuorumRuledOut: !hasLeader && voters.filter(mayVote).length < majority,
  };
}
