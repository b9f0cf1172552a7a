import { unreachableFault } from '../../cluster/kube/wire/kube-faults.ts';
import type { StateKind, StateStore } from '../../rack/shared/state-store.ts';

/** A cluster's shared state in memory. */
export class MemoryStore implements StateStore {
  readonly objects = new Map<string, { readonly kind: StateKind; readonly text: string }>();
  /** The name of each object that was written, in order. */
  readonly writes: string[] = [];
  isDown = false;

  async get<Value>(name: string): Promise<Value | undefined> {
    this.#ensureUp();
    const text = this.objects.get(name)?.text;
    return text === undefined ? undefined : (JSON.parse(text) as Value);
  }

  async list<Value>(kind: StateKind): Promise<ReadonlyMap<string, Value>> {
    this.#ensureUp();
    const found = [...this.objects].filter(([, one]) => one.kind === kind);
    return new Map(found.map(([name, { text }]) => [name, JSON.parse(text) as Value]));
  }

  async put(kind: StateKind, name: string, value: unknown): Promise<void> {
    this.#ensureUp();
    this.writes.push(name);
    this.objects.set(name, { kind, text: JSON.stringify(value) });
  }

  async update<Value>(kind: StateKind, name: string, change: (value: Value | undefined) => Value | undefined) {
    const before = await this.get<Value>(name);
    const after = change(before);
    if (after !== undefined) await this.put(kind, name, after);
    return after ?? before;
  }

  async remove(name: string): Promise<void> {
    this.#ensureUp();
    this.objects.delete(name);
  }

  #ensureUp(): void {
    if (this.isDown) throw unreachableFault({ server: 'https://api', what: 'get', isSecret: false }, 'refused');
  }
}
