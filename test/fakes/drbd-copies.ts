import type { Replica } from '../../cluster/index.ts';

const cableOf = (one: string, other: string) => [one, other].toSorted().join();

/**
 * The copies of one volume as DRBD keeps them without a quorum. Each end finds out by itself that a cable is cut, and calls its own disk
 * up to date all the while; a write waits for every peer that the writer believes in; two that have both written refuse each other.
 */
export class DrbdCopies {
  /** Every write that was answered. */
  readonly written: number[] = [];
  readonly #names: readonly string[];
  readonly #has: ReadonlyMap<string, Set<number>>;
  readonly #cut = new Set<string>();
  /** By `FROM>TO`, where it is not `Connected`. */
  readonly #words = new Map<string, string>();
  /** Sources, by who is being filled. */
  readonly #filled = new Map<string, string>();

  constructor(names: readonly string[]) {
    this.#names = names;
    this.#has = new Map(names.map((name) => [name, new Set()]));
  }

  has(name: string, write: number): boolean {
    return this.#has.get(name)?.has(write) ?? false;
  }

  cut(one: string, other: string): void {
    this.#cut.add(cableOf(one, other));
  }

  /** One end finds out. */
  notice(from: string, to: string): void {
    if (this.#cut.has(cableOf(from, to))) this.#words.set(`${from}>${to}`, 'Connecting');
  }

  mend(one: string, other: string): void {
    this.#cut.delete(cableOf(one, other));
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
    if (this.#filled.has(from) || peers.some((to) => this.#cut.has(cableOf(from, to)))) return;
    const write = this.written.push(this.written.length) - 1;
    for (const name of [from, ...peers]) this.#has.get(name)?.add(write);
  }

  catchUp(name: string): void {
    const source = this.#filled.get(name);
    if (source === undefined || this.#cut.has(cableOf(name, source))) return;
    for (const write of this.#has.get(source) ?? []) this.#has.get(name)?.add(write);
    this.#filled.delete(name);
  }

  /** What a node says of its copy now. */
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
