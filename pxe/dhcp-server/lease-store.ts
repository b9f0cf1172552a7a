import { defineFault } from '../../core/fault.ts';
import type { AppendableFile, Files } from '../../core/ports.ts';
import { parseIpv4, renderIpv4 } from '../../core/values/ipv4.ts';
import type { Lease } from './lease.ts';

type LeaseFiles = Pick<Files, 'readText' | 'openAppend' | 'writeAtomically'>;

/** The file is compacted once it has this many more lines than leases. */
const compactionThreshold = 10_000;

const leaseFileCorrupt = defineFault<{ path: string; line: number; why: string }>('pxe/lease-file-broken', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path, line, why }) => `The lease file ${path} is corrupt at line ${line}: ${why}`,
  state: () => 'No boot service was started; the file was not changed.',
  remedy: ({ path }) =>
    `Restore ${path} from a backup, or move it aside. Machines then get new leases, and each address is probed before it is offered.`,
});

/**
 * The lease file: one JSON object per line, where the last line for an address wins. Commits that arrive during a write
 * are batched into the next one and share its flush (group commit).
 */
export class LeaseStore {
  readonly #path: string;
  readonly #files: LeaseFiles;
  /** The leases in the file, kept for compaction. */
  readonly #leases: Map<number, Lease>;
  #lines: number;
  #pending: { readonly lease: Lease; readonly settle: PromiseWithResolvers<undefined> }[] = [];
  #writing: Promise<void> | undefined;
  #file: AppendableFile | undefined;
  /** After a failed write the file may end in a partial line and must be rewritten before the next append. */
  #isTorn = false;

  private constructor(path: string, files: LeaseFiles, leases: Map<number, Lease>, lines: number) {
    this.#path = path;
    this.#files = files;
    this.#leases = leases;
    this.#lines = lines;
  }

  /**
   * Reads the lease file. A partial last line left by a crash was never acknowledged and is dropped. Fault
   * `pxe/lease-file-broken`.
   */
  static async open(path: string, files: LeaseFiles): Promise<LeaseStore> {
    const text = (await files.readText(path)) ?? '';
    const lines = text.split('\n');
    const isTorn = lines.pop() !== '';
    const leases = new Map<number, Lease>();
    for (const [index, line] of lines.entries()) {
      const lease = parseLease(line);
      if (typeof lease === 'string') {
        throw leaseFileCorrupt(
          { path, line: index + 1, why: lease },
          { places: [{ file: path, path: '', line: index + 1 }] },
        );
      }
      leases.set(lease.address, lease);
    }
    const store = new LeaseStore(path, files, leases, lines.length);
    store.#isTorn = isTorn;
    return store;
  }

  get leases(): Iterable<Lease> {
    return this.#leases.values();
  }

  /** Resolves once the lease is on disk. Rejects if the write fails, and the lease is then discarded. */
  commit(lease: Lease): Promise<void> {
    const settle = Promise.withResolvers<undefined>();
    this.#pending.push({ lease, settle });
    this.#writing ??= this.#write();
    return settle.promise;
  }

  /** Waits for pending writes and closes the file. */
  async close(): Promise<void> {
    await this.#writing;
    await this.#closeFile();
  }

  async #write(): Promise<void> {
    // Yield once, so that all leases from one burst of datagrams go into the first write.
    await Promise.resolve();
    while (this.#pending.length > 0) {
      const batch = this.#pending;
      this.#pending = [];
      try {
        await this.#writeBatch(batch.map(({ lease }) => lease));
        for (const { settle } of batch) settle.resolve(undefined);
      } catch (thrown) {
        this.#isTorn = true;
        for (const { settle } of batch) settle.reject(thrown);
      }
    }
    this.#writing = undefined;
  }

  async #writeBatch(batch: readonly Lease[]): Promise<void> {
    const isLong = this.#lines + batch.length > this.#leases.size + compactionThreshold;
    if (this.#isTorn || isLong) {
      const all = new Map(this.#leases);
      for (const lease of batch) all.set(lease.address, lease);
      await this.#closeFile();
      await this.#files.writeAtomically(this.#path, [...all.values()].map(lineOf).join(''), 0o600);
      this.#isTorn = false;
      this.#lines = all.size;
    } else {
      this.#file ??= await this.#files.openAppend(this.#path);
      await this.#file.appendDurably(batch.map(lineOf).join(''));
      this.#lines += batch.length;
    }
    for (const lease of batch) this.#leases.set(lease.address, lease);
  }

  /** Closes the append handle. A rewrite replaces the file, so the handle must be reopened. */
  async #closeFile(): Promise<void> {
    const file = this.#file;
    this.#file = undefined;
    await file?.close();
  }
}

const states: readonly string[] = ['bound', 'released', 'conflict'];

const lineOf = ({ address, client, state, until }: Lease): string =>
  `{"address":"${renderIpv4(address)}","client":"${client}","state":"${state}","until":${until}}\n`;

/** Parses one line. Returns the lease or an error message. */
function parseLease(line: string): Lease | string {
  let value: unknown;
  try {
    value = JSON.parse(line);
  } catch {
    return 'invalid JSON';
  }
  if (typeof value !== 'object' || value === null) return 'not a lease object';
  const { address, client, state, until } = value as Record<string, unknown>;
  const number = typeof address === 'string' ? parseIpv4(address) : undefined;
  if (number === undefined) return 'address is not an IPv4 address';
  if (typeof client !== 'string' || !/^[0-9a-f:]+$/.test(client)) return 'client is not a MAC address';
  if (typeof state !== 'string' || !states.includes(state)) return `state must be one of ${states.join(', ')}`;
  if (typeof until !== 'number') return 'until is not a timestamp in milliseconds since 1970';
  return { address: number, client, state: state as Lease['state'], until };
}
