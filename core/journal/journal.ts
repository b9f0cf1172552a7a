import { createHash } from 'node:crypto';
import type { StepHistory } from '../plan/step.ts';
import type { Clock, Files } from '../ports.ts';
import { byOrder, inCausalOrder, type PortableEntry } from './causal-order.ts';
import { compactEntries } from './compact-journal.ts';
import { readJournalText, writeEndMarker } from './end-marker.ts';
import { firstHash, hashEntry, type JournalEntry, type JournalRecord } from './journal-entry.ts';
import { journalBroken, writerSuperseded } from './journal-faults.ts';
import { readJournal } from './read-journal.ts';

export type { JournalEntry, JournalRecord } from './journal-entry.ts';

/**
 * The right to write. Another process can take it over unnoticed, for example while this one is suspended or on a
 * shared disk.
 */
export interface JournalWriter {
  /** The fencing token, higher than that of every earlier writer. */
  fence(): number;
  /** False as soon as another writer has taken over. */
  isCurrent(): Promise<boolean>;
  /** Raises the token to at least this value, for a journal that contains a higher token than the lock. */
  raise(atLeast: number): Promise<void>;
}

export interface JournalPorts {
  readonly files: Pick<Files, 'readText' | 'appendDurably' | 'truncate' | 'writeAtomically'>;
  readonly clock: Pick<Clock, 'now'>;
  /** For dry runs: the file is not modified, and appended records exist only in memory. */
  readonly readOnly?: boolean;
  /** Omitted if there can be no other writer. */
  readonly writer?: JournalWriter;
}

/**
 * The append-only, hash-chained journal, with one JSON object per line. A record is flushed before the effect that it
 * announces, or after the observation that it records.
 */
export class Journal {
  /** Called with each durable record. `append` waits for it, so it too precedes the effect that the record announces. */
  afterAppend: ((record: JournalRecord) => Promise<void>) | undefined;
  #written: JournalEntry[];
  #entries: JournalEntry[] = [];
  readonly #pasts = new Map<string, StepHistory>();
  readonly #path: string;
  readonly #ports: JournalPorts;
  #tail: Promise<unknown> = Promise.resolve();

  private constructor(path: string, entries: readonly JournalEntry[], ports: JournalPorts) {
    this.#path = path;
    this.#written = [...entries];
    this.#ports = ports;
    this.#replay();
  }

  /**
   * Reads and verifies the journal, and truncates a partial last line left by a crash. Faults: `core/journal-broken`,
   * `core/journal-older`.
   */
  static async open(path: string, ports: JournalPorts): Promise<Journal> {
    const { files, readOnly = false, writer } = ports;
    const { text, older } = await readJournalText(path, files);
    const { entries, broken, hasTornEnd, completeBytes } = readJournal(text);
    if (broken !== undefined) throw journalBroken({ path, ...broken });
    if (older !== undefined) throw older;
    if (!readOnly) {
      const highest = entries.reduce((most, { fence = 0 }) => Math.max(most, fence), 0);
      if (writer !== undefined && writer.fence() <= highest) await writer.raise(highest + 1);
      if (hasTornEnd) await files.truncate(path, completeBytes);
      const last = entries.at(-1);
      if (last !== undefined) await writeEndMarker(path, last, files);
    }
    return new Journal(path, entries, ports);
  }

  /** The entries of all computers, oldest first. */
  get entries(): readonly JournalEntry[] {
    return this.#entries;
  }

  /** The same entries in file order. */
  get written(): readonly JournalEntry[] {
    return this.#written;
  }

  /**
   * Resolves once the record is durable and valid. Concurrent appends are serialized. Fault: `core/writer-superseded`.
   */
  async append(record: JournalRecord): Promise<void> {
    await this.#inTurn(async () => {
      this.#entries.push(...(await this.#write([{ at: this.#ports.clock.now().toISOString(), record }])));
      this.#learn(record);
    });
    await this.afterAppend?.(record);
  }

  /** Appends those entries of other computers that this journal lacks. They take effect in causal order. */
  merge(others: readonly PortableEntry[]): Promise<void> {
    return this.#inTurn(async () => {
      const known = new Set(this.#written.map(({ hash, record }) => record.origin?.id ?? hash));
      const missing = others.filter(({ id }) => !known.has(id)).sort(byOrder);
      if (missing.length === 0) return;
      await this.#write(
        missing.map(({ id, order, at, record }) => ({ at, record: { ...record, origin: { id, order } } })),
      );
      this.#replay();
    });
  }

  /**
   * Archives the journal, then replaces its entries with one checkpoint. Returns the archive path, or `undefined` if
   * compaction would save nothing.
   */
  async compact(files: Pick<Files, 'readText' | 'writeAtomically'>): Promise<string | undefined> {
    let archive: string | undefined;
    await this.#inTurn(async () => {
      const checkpoint = compactEntries(
        this.#entries,
        this.#ports.clock.now().toISOString(),
        this.#ports.writer?.fence(),
        this.#written.at(-1),
      );
      if (checkpoint?.record.type !== 'journal.compacted') return;
      const { kept } = checkpoint.record;
      if (kept.length + 1 >= this.#entries.length) return;
      const text = (await files.readText(this.#path)) ?? '';
      archive = this.#path.replace(/(\.jsonl)?$/, `-until-${checkpoint.seq - 1}$1`);
      await files.writeAtomically(archive, text, 0o600);
      await this.#ensureCurrent();
      // A writer that took over in the meantime may have appended entries, which would be lost.
      if ((await files.readText(this.#path)) !== text) throw writerSuperseded({ path: this.#path });
      // The checkpoint references the last entry but few earlier ones, so move the end marker there first.
      const last = this.#written.at(-1);
      if (last !== undefined) await writeEndMarker(this.#path, last, files);
      await files.writeAtomically(this.#path, `${JSON.stringify(checkpoint)}\n`, 0o600);
      await this.#ensureCurrent();
      this.#written = [...kept, checkpoint];
      this.#entries = [...this.#written];
    });
    return archive;
  }

  /**
   * The recorded history of a step. Only a confirmation or the operator resolves an uncertain start; a failure does
   * not.
   */
  pastOf(step: string): StepHistory {
    return this.#pasts.get(step) ?? emptyHistory;
  }

  /** Serializes writes. Nothing may follow a partial line, so after one failure all later writes fail too. */
  #inTurn(write: () => Promise<void>): Promise<void> {
    const written = this.#tail.then(write);
    this.#tail = written;
    written.catch(() => undefined);
    return written;
  }

  async #write(records: readonly Pick<JournalEntry, 'at' | 'record'>[]): Promise<readonly JournalEntry[]> {
    const { files, readOnly = false, writer } = this.#ports;
    const fence = writer === undefined ? {} : { fence: writer.fence() };
    const added: JournalEntry[] = [];
    for (const { at, record } of records) {
      const last = added.at(-1) ?? this.#written.at(-1);
      added.push(hashEntry({ seq: (last?.seq ?? 0) + 1, at, record, prev: last?.hash ?? firstHash, ...fence }));
    }
    if (!readOnly) {
      await this.#ensureCurrent();
      await files.appendDurably(this.#path, added.map((entry) => `${JSON.stringify(entry)}\n`).join(''));
      // Check again: a writer that took over in the meantime has not read these lines, which makes them void.
      await this.#ensureCurrent();
      const last = added.at(-1);
      if (last?.record.type === 'run.ended') await writeEndMarker(this.#path, last, files);
    }
    for (const entry of added) this.#written.push(entry);
    return added;
  }

  #replay(): void {
    this.#entries = inCausalOrder(this.#written);
    this.#pasts.clear();
    for (const { record } of this.#entries) this.#learn(record);
  }

  async #ensureCurrent(): Promise<void> {
    const { writer } = this.#ports;
    if (writer !== undefined && !(await writer.isCurrent())) throw writerSuperseded({ path: this.#path });
  }

  #learn(record: JournalRecord): void {
    if (!('step' in record)) return;
    const past = this.pastOf(record.step);
    switch (record.type) {
      case 'step.started': {
        const memory = record.memory === undefined ? {} : { memory: record.memory };
        this.#pasts.set(record.step, { ...past, uncertain: true, ...memory });
        break;
      }
      case 'step.confirmed':
        this.#pasts.set(record.step, { ...past, uncertain: false, confirmed: true });
        break;
      case 'step.permitted':
        this.#pasts.set(record.step, { ...past, uncertain: false, confirmed: false });
        break;
      case 'step.failed':
        break;
    }
  }
}

const emptyHistory: StepHistory = { uncertain: false, confirmed: false };

/** SHA-256 of a string, as lower-case hex. */
export async function sha256Hex(text: string): Promise<string> {
  return createHash('sha256').update(text).digest('hex');
}
