import { isTalosAtLeast } from '../node/talos-release.ts';
import type { SeededRandom } from '../seeded-random.ts';

export interface EtcdMember {
  readonly id: bigint;
  readonly hostname: string;
  readonly address: string;
  isLearner: boolean;
  /** The member is running and reachable. */
  isUp: boolean;
  /** The member has started at least once. Until then its name and client URLs are unknown to the cluster. */
  isNamed: boolean;
  /** The minor version of the etcd 3 that it last ran. */
  minor?: number;
}

export interface EtcdSnapshot {
  readonly id: bigint;
  readonly ca: string;
  readonly members: readonly EtcdMember[];
  readonly leader: bigint | undefined;
}

/** The membership, leader and alarms of one etcd cluster. Its data lasts as long as the rack. */
export class EtcdCluster {
  readonly id: bigint;
  /** PEM of the etcd CA. Nodes with another CA cannot join. */
  readonly ca: string;
  readonly members = new Map<bigint, EtcdMember>();
  readonly alarms: { memberId: bigint; alarm: 'NOSPACE' | 'CORRUPT' }[] = [];
  unsafeRemovals = 0;
  replacedMembers = 0;
  readonly #random: SeededRandom;
  #leader: bigint | undefined;
  #term = 1n;
  #storageMinor = 6;

  constructor(ca: string, random: SeededRandom, id: bigint = random.uint64()) {
    this.id = id;
    this.ca = ca;
    this.#random = random;
  }

  snapshot(): EtcdSnapshot {
    return { id: this.id, ca: this.ca, members: [...this.members.values()], leader: this.leader?.id };
  }

  /** Makes this member the leader, if it is up. */
  elect(id: bigint | undefined): void {
    this.#lead(this.listed.find((member) => member.id === id && member.isUp));
  }

  /** More than half of the voting members are up. */
  get hasQuorum(): boolean {
    const voters = [...this.members.values()].filter((member) => !member.isLearner);
    return voters.filter((member) => member.isUp).length > voters.length / 2;
  }

  /** The leader; `undefined` without quorum. */
  get leader(): EtcdMember | undefined {
    if (!this.hasQuorum) return undefined;
    const able = [...this.members.values()].filter(({ isLearner, isUp }) => isUp && !isLearner);
    const leader = able.find(({ id }) => id === this.#leader) ?? able[0];
    this.#lead(leader);
    return leader;
  }

  /** The Raft term, incremented on each leader change. */
  get term(): bigint {
    return this.#term;
  }

  /** It rises once every member has run a newer etcd, and never falls. */
  get storageVersion(): string {
    return `3.${this.#storageMinor}.0`;
  }

  /** Starts a member with the etcd of a Talos version. Returns false if that etcd is older than the data. */
  start(member: EtcdMember, talosVersion: string): boolean {
    const minor = isTalosAtLeast(talosVersion, 14) ? 7 : 6;
    if (minor < this.#storageMinor) return false;
    Object.assign(member, { minor, isUp: true, isNamed: true });
    const oldest = Math.min(...this.listed.map((one) => one.minor ?? this.#storageMinor));
    this.#storageMinor = Math.max(this.#storageMinor, oldest);
    return true;
  }

  /** Members sorted by ID, as etcd lists them. */
  get listed(): readonly EtcdMember[] {
    return [...this.members.values()].sort((one, other) => (one.id < other.id ? -1 : 1));
  }

  #lead(leader: EtcdMember | undefined): void {
    if (leader === undefined || leader.id === this.#leader) return;
    this.#leader = leader.id;
    this.#term += 1n;
  }

  /** Moves leadership to another voting member and returns it; `undefined` if none is up. */
  transferLeadership(): EtcdMember | undefined {
    const from = this.leader;
    const to = [...this.members.values()].find(({ id, isLearner, isUp }) => isUp && !isLearner && id !== from?.id);
    this.#lead(to);
    return to;
  }

  /** Counts a removal request that would lose quorum if etcd did not reject it. */
  noteRemoval(id: bigint): void {
    if (this.members.has(id) && !this.#bearsLossOf(id)) this.unsafeRemovals += 1;
  }

  #bearsLossOf(id: bigint): boolean {
    const voters = this.listed.filter((one) => !one.isLearner && one.id !== id);
    return this.hasQuorum && voters.filter((one) => one.isUp).length > voters.length / 2;
  }

  /** Removes a member under etcd's strict reconfiguration check: the cluster must have quorum before and after. */
  remove(id: bigint): 'removed' | 'absent' | 'no-quorum' {
    if (!this.members.has(id)) return 'absent';
    if (!this.#bearsLossOf(id)) return 'no-quorum';
    this.members.delete(id);
    return 'removed';
  }

  /**
   * Joins as Talos does: removes any member with the same name, then adds a learner. Returns `undefined` without quorum
   * or while another learner exists (etcd allows one).
   */
  addLearner(hostname: string, address: string): EtcdMember | undefined {
    if (!this.hasQuorum) return undefined;
    for (const old of this.listed.filter((one) => one.hostname === hostname)) {
      this.members.delete(old.id);
      this.replacedMembers += 1;
    }
    if ([...this.members.values()].some((member) => member.isLearner)) return undefined;
    return this.add(hostname, address, true);
  }

  /** Promotes a learner. Returns false without quorum. */
  promote(id: bigint): boolean {
    const member = this.members.get(id);
    if (member === undefined || !this.hasQuorum) return false;
    member.isLearner = false;
    return true;
  }

  add(hostname: string, address: string, isLearner: boolean): EtcdMember {
    const member = { id: this.#random.uint64(), hostname, address, isLearner, isUp: false, isNamed: false };
    this.members.set(member.id, member);
    return member;
  }
}

/** Every etcd cluster bootstrapped in this rack. There should be only one, but etcd does not enforce that. */
export class EtcdClusters {
  readonly clusters: EtcdCluster[] = [];
  readonly #random: SeededRandom;

  constructor(random: SeededRandom) {
    this.#random = random;
  }

  /** Creates a single-member cluster. The caller must have checked that the data directory is empty. */
  bootstrap(ca: string, hostname: string, address: string): { cluster: EtcdCluster; member: EtcdMember } {
    const cluster = new EtcdCluster(ca, this.#random);
    this.clusters.push(cluster);
    return { cluster, member: cluster.add(hostname, address, false) };
  }

  /** Adds a cluster whose members are all stopped. */
  restore({ id, ca, members }: EtcdSnapshot): void {
    // Skips the IDs that a rack with the same seed has handed out.
    for (let used = 0; used <= members.length; used++) this.#random.uint64();
    const cluster = new EtcdCluster(ca, this.#random, id);
    for (const member of members) cluster.members.set(member.id, { ...member, isUp: false });
    this.clusters.push(cluster);
  }

  byId(id: bigint): EtcdCluster | undefined {
    return this.clusters.find((cluster) => cluster.id === id);
  }

  /** The newest cluster with this CA that has a running member. */
  running(ca: string | undefined): EtcdCluster | undefined {
    return this.clusters.findLast((one) => one.ca === ca && [...one.members.values()].some(({ isUp }) => isUp));
  }

  /** The cluster that a node with this CA would join. */
  joinable(ca: string): EtcdCluster | undefined {
    return this.clusters.find((cluster) => cluster.ca === ca && cluster.hasQuorum);
  }
}
