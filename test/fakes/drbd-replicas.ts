import type { Replica } from '../../cluster/index.ts';

const linkKey = (one: string, other: string) => [one, other].toSorted().join();

/**
 * Models the replicas of one DRBD volume without quorum. Each end detects a broken link on its own, and reports its
 * disk as UpToDate meanwhile. A write waits for every peer that the writer sees as connected. Two replicas that have
 * both been written refuse to reconnect (split brain).
 */
export class DrbdReplicas {
  /** Every acknowledged write. */
  readonly written: number[] = [];
  readonly #names: readonly string[];
  readonly #has: ReadonlyMap<string, Set<number>>;
  readonly #cut = new Set<string>();
  /** Connection states by `FROM>TO`. The default is `Connected`. */
  readonly #words = new Map<string, string>();
  /** The sync source of each sync target. */
  readonly #filled = new Map<string, string>();

  constructor(names: readonly string[]) {
    this.#names = names;
    this.#has = new Map(names.map((name) => [name, new Set()]));
  }

  has(name: string, write: number): boolean {
    return this.#has.get(name)?.has(write) ?? false;
  }

  cut(one: string, other: string): void {
    this.#cut.add(linkKey(one, other));
  }

  /** One end detects the broken link. */
  notice(from: string, to: string): void {
    if (this.#cut.has(linkKey(from, to))) this.#words.set(`${from}>${to}`, 'Connecting');
  }

  mend(one: string, other: string): void {
    this.#cut.delete(linkKey(one, other));
    const isSplit = this.#lacks(one, other) && this.#lacks(other, one);
    for (const [from, to] of [
      [one, other],
      [other, one],
    ] as const) {
      this.#words.set(`${from}>${to}`, isSplit ? 'StandAlone' : 'Connected');
      if (!isSplit && this.#lacks(from, to)) this.#filled.set(from, to);
    }
  }

  write(from: string): void {
    const peers = this.#peersOf(from).filter((to) => this.#wordOf(from, to) === 'Connected');
    if (this.#filled.has(from) || peers.some((to) => this.#cut.has(linkKey(from, to)))) return;
    const write = this.written.push(this.written.length) - 1;
    for (const name of [from, ...peers]) this.#has.get(name)?.add(write);
  }

  catchUp(name: string): void {
    const source = this.#filled.get(name);
    if (source === undefined || this.#cut.has(linkKey(name, source))) return;
    for (const write of this.#has.get(source) ?? []) this.#has.get(name)?.add(write);
    this.#filled.delete(name);
  }

  /** The replica as its node currently reports it. */
  replicaOn(node: string): Replica {
    const words = (word: (to: string) => string) => Object.fromEntries(this.#peersOf(node).map((to) => [to, word(to)]));
    const diskState = this.#filled.has(node) ? 'Inconsistent' : 'UpToDate';
    const replication = words((to) => (this.#filled.get(node) === to ? 'SyncTarget' : 'Established'));
    return {
      ...{ resource: 'r0', node, flags: [], isDiskless: false, hasDrbd: true, minors: [] },
      connections: words((to) => this.#wordOf(node, to)),
      volumes: [{ number: 0, diskState, replication }],
    };
  }

  #peersOf(name: string): readonly string[] {
    return this.#names.filter((other) => other !== name);
  }

  #wordOf(from: string, to: string): string {
    return this.#words.get(`${from}>${to}`) ?? 'Connected';
  }

  #lacks(name: string, other: string): boolean {
    return this.written.some((write) => this.has(other, write) && !this.has(name, write));
  }
}
