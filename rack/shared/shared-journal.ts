import pLimit from 'p-limit';
import { byOrder, type PortableEntry, portableEntries } from '../../core/journal/causal-order.ts';
import { stateKeysOf } from '../../core/journal/compact-journal.ts';
import type { Journal, JournalRecord } from '../../core/journal/journal.ts';
import { type StateStore, withoutSharedState } from './state-store.ts';

type Shard = readonly PortableEntry[];

/** The command lines of this many runs are kept, so that an unfinished step can name the command that resumes it. */
const retainedRuns = 20;
const parallelWrites = 8;

/**
 * The cluster's copy of the journal: the latest entries of every computer, in one object per machine. Merging is a set
 * union, so it can be repeated, and repairs a copy that was deleted or rewound by an etcd restore.
 */
export class SharedJournal {
  readonly #journal: Pick<Journal, 'written' | 'merge'>;
  readonly #store: StateStore;
  readonly #toPortable = portableEntries();
  /** The journal's relevant entries, and the shards in which the cluster may lack some of them. */
  readonly #local = new Map<string, Shard>();
  readonly #unpublished = new Set<string>();
  #scanned = 0;

  constructor(journal: Pick<Journal, 'written' | 'merge'>, store: StateStore) {
    this.#journal = journal;
    this.#store = store;
  }

  /** Adds the entries of other computers to the journal. */
  async pull(): Promise<void> {
    const shards = await this.#store.list<Shard>('journal');
    await this.#journal.merge([...shards.values()].flat());
    this.#scan();
    for (const [name, own] of this.#local) {
      if (mergeShard(shards.get(name), own) === undefined) this.#unpublished.delete(name);
      else this.#unpublished.add(name);
    }
  }

  /** Adds the journal's entries to the cluster. Calls must not overlap. */
  async push(): Promise<void> {
    this.#scan();
    const limit = pLimit(parallelWrites);
    const failures: unknown[] = [];
    await limit.map([...this.#unpublished], async (name) => {
      if (failures.length > 0) return;
      const own = this.#local.get(name) ?? [];
      try {
        await this.#store.update<Shard>('journal', name, (stored) => mergeShard(stored, own));
        if (this.#local.get(name) === own) this.#unpublished.delete(name);
      } catch (thrown) {
        failures.push(thrown);
      }
    });
    if (failures.length > 0) throw failures[0];
  }

  #scan(): void {
    const added = this.#journal.written.slice(this.#scanned).map(this.#toPortable);
    this.#scanned += added.length;
    for (const [name, entries] of Map.groupBy(added, ({ record }) => shardOf(record))) {
      if (name === undefined) continue;
      this.#local.set(name, latestOf([...(this.#local.get(name) ?? []), ...entries.map(withoutApprovals)]));
      this.#unpublished.add(name);
    }
  }
}

/** The object that stores a record; `undefined` for history that no later run depends on. */
function shardOf(record: JournalRecord): string | undefined {
  const ofMachine = (name = '') => (/^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$/.test(name) ? `journal.${name}` : 'journal');
  switch (record.type) {
    case 'step.started':
    case 'step.confirmed':
    case 'step.permitted':
      // An upgrade reads every machine in a step of its own, before the plan is even shown.
      return record.step.startsWith('answer/') ? undefined : ofMachine(record.step.split('/')[1]);
    case 'config.sent':
    case 'machine.frozen':
    case 'machine.removed':
    case 'machine.released':
      return ofMachine(record.machine);
    case 'plan.approved':
      return 'journal-plan';
    case 'run.started':
      return 'journal-runs';
    case 'run.ended':
      return record.outcome === 'done' ? 'journal-runs' : undefined;
    default:
      return undefined;
  }
}

/** An approval of disks and certificates is valid only on the computer where it was given. */
function withoutApprovals(entry: PortableEntry): PortableEntry {
  if (entry.record.type !== 'plan.approved') return entry;
  const { type, plan, by, settings } = entry.record;
  return { ...entry, record: { type, plan, by, settings, disks: {}, found: {} } };
}

/** Returns the union of both shards, or `undefined` if `own` adds nothing. */
function mergeShard(stored: Shard = [], own: Shard): Shard | undefined {
  const known = new Set(stored.map(({ id }) => id));
  const merged = latestOf([...stored, ...own.filter(({ id }) => !known.has(id))]);
  return merged.some(({ id }) => !known.has(id)) ? merged : undefined;
}

function latestOf(entries: Shard): Shard {
  const sorted = entries.toSorted(byOrder);
  const latest = new Map<string, PortableEntry>();
  for (const entry of sorted) {
    const { record, order } = entry;
    for (const key of record.type === 'run.ended' ? [record.type] : stateKeysOf(record, order)) latest.set(key, entry);
  }
  const runs = sorted.filter(({ record }) => record.type === 'run.started').slice(-retainedRuns);
  const retained = new Set([...latest.values(), ...runs]);
  return sorted.filter((entry) => retained.has(entry));
}

/** Reads the cluster's entries, for `Journal.merge`. */
export const readSharedEntries = async (store: StateStore): Promise<readonly PortableEntry[]> =>
  [...(await store.list<Shard>('journal')).values()].flat();

/** Adds the cluster's entries to a journal, unless Kubernetes is down. */
export const mergeSharedEntries = async (journal: Pick<Journal, 'merge'>, store: StateStore): Promise<void> =>
  journal.merge((await readSharedEntries(store).catch(withoutSharedState)) ?? []);
