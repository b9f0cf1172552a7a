import { type ClusterFacts, type EtcdVoice, type MachineFacts, told } from './cluster-facts.ts';

/** etcd as a whole, put together from what each member says alone. */
export interface EtcdMembership {
  /** Who votes, or is to: as a member lists them, else the control planes of the rack file. */
  readonly members: readonly EtcdSeat[];
  /** Votes that a change needs. */
  readonly majority: number;
  /** Members that answer and know a leader, without learners. */
  readonly voting: number;
  /** A member that answers knows a leader: a majority agreed on it. */
  readonly hasLeader: boolean;
}

export interface EtcdSeat {
  /** Absent where nobody lists the members. */
  readonly id?: bigint;
  readonly name: string;
  readonly isLearner: boolean;
  /** Its machine in the rack file. */
  readonly machine?: MachineFacts;
  /** Absent when it does not answer. */
  readonly voice?: EtcdVoice;
}

export function etcdMembership({ machines }: Pick<ClusterFacts, 'machines'>): EtcdMembership {
  const controlPlanes = machines.filter(({ role }) => role === 'controlplane');
  const seats = controlPlanes.map((machine) => {
    const voice = told(machine.etcd);
    return { name: machine.name, isLearner: false, machine, ...(voice === undefined ? {} : { voice }) };
  });
  const voices = seats.flatMap(({ voice }) => voice ?? []);
  const list = voices.find((one) => one.members !== undefined)?.members;
  const members = list?.map(({ id, hostname, isLearner }): EtcdSeat => {
    // By its id: a name may be that of a dead member and of a living one.
    const own = seats.find(({ voice }) => voice?.id === id);
    const named = seats.find(({ name }) => name === hostname)?.machine;
    if (own !== undefined) return { ...own, id, isLearner };
    return {
      id,
      name: hostname || 'a member without a name',
      isLearner,
      ...(named === undefined ? {} : { machine: named }),
    };
  });
  const all = members ?? seats;
  const voters = all.filter(({ isLearner }) => !isLearner);
  return {
    members: all,
    majority: Math.floor(voters.length / 2) + 1,
    voting: voters.filter(({ voice }) => voice?.hasLeader === true).length,
    hasLeader: voices.some((one) => one.hasLeader),
  };
}
