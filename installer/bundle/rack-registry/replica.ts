import pLimit from 'p-limit';
import type { Descriptor } from '../../../core/oci-content.ts';
import type { HttpRequest, HttpResponse, OpenHttp } from '../../../core/ports.ts';
import type { CachePorts } from '../../../pxe/index.ts';
import { BlobStore } from '../blob-store.ts';
import { blobsOf, sizeOf } from '../content.ts';
import { registryResponder } from '../serve/answer-registry.ts';
import { parseCatalog, type SignedCatalog } from './catalog.ts';
import { answerPeer, type Filling, readPeerCatalog, readPeerStatus } from './peer-protocol.ts';

export interface ReplicaOptions {
  readonly directory: string;
  /** The public key that catalogs must be signed with, as 64 hex digits. */
  readonly signer: string;
  /** The URLs of the other control planes and of the operator's computer. */
  readonly peers: readonly string[];
  readonly log: (line: string) => void;
}

export interface ReplicaPorts extends CachePorts {
  readonly openHttp: OpenHttp;
  readonly host: { freeBytes(path: string): Promise<number | undefined> };
}

/** The registry shares its partition with etcd and containerd, and leaves them at least this much. */
const reservedBytes = 5 * 2 ** 30;

/**
 * The registry on one control plane. It accepts no writes: it fetches the newest signed catalog and its blobs from its
 * peers, and switches to a catalog only once it has all of them.
 */
export class Replica {
  readonly #options: ReplicaOptions;
  readonly #ports: ReplicaPorts;
  readonly #store: BlobStore;
  readonly #intact = new Set<string>();
  #catalog: SignedCatalog | undefined;
  #filling: Filling | undefined;
  #isHashed = false;
  #answer: (request: HttpRequest) => HttpResponse;

  constructor(options: ReplicaOptions, ports: ReplicaPorts) {
    this.#options = options;
    this.#ports = ports;
    this.#store = new BlobStore(options.directory, ports);
    this.#answer = this.#responder();
  }

  /** Loads what is on disk. Blobs are checked by size, so that pulls are answered at once after a reboot. */
  async open(): Promise<void> {
    await this.#store.cache.prepare();
    this.#catalog = parseCatalog((await this.#ports.files.readText(this.#catalogPath)) ?? '', this.#options.signer);
    for (const blob of blobsOf(this.#catalog?.entries ?? []))
      if (await this.#store.has(blob)) this.#intact.add(blob.digest);
    this.#answer = this.#responder();
    if (this.#catalog !== undefined) this.#note(this.#catalog);
  }

  answer(request: HttpRequest): HttpResponse {
    return answerPeer(request, this.#catalog, this.#filling) ?? this.#answer(request);
  }

  /** One round: follows a newer catalog, or replaces blobs that are missing. The first round also hashes every blob. */
  async sync(signal: AbortSignal): Promise<void> {
    for (const blob of this.#isHashed ? [] : blobsOf(this.#catalog?.entries ?? []))
      if (!signal.aborted && !(await this.#store.verify(blob))) this.#intact.delete(blob.digest);
    this.#isHashed = true;
    const { peers, newest } = await this.#survey(signal);
    if (newest === undefined) return;
    const missing = this.#note(newest);
    if (missing.length === 0 && newest === this.#catalog) return;
    const problem = (await this.#spaceProblem(missing)) ?? (await this.#fetch(newest, missing, peers, signal));
    if (problem !== undefined) {
      if (problem.problem !== this.#filling?.problem)
        this.#options.log(`Catalog ${newest.generation}: ${problem.problem}`);
      this.#note(newest, problem);
      return;
    }
    await this.#ports.files.writeAtomically(this.#catalogPath, newest.text, 0o644);
    [this.#catalog, this.#filling] = [newest, undefined];
    this.#answer = this.#responder();
    const kept = blobsOf(newest.entries);
    this.#intact.clear();
    for (const { digest } of kept) this.#intact.add(digest);
    await this.#store.retain(kept);
    this.#options.log(`Serving catalog ${newest.generation}: ${newest.entries.length} entries, ${sizeOf(kept)} bytes`);
  }

  get #catalogPath(): string {
    return `${this.#options.directory}/catalog`;
  }

  #responder(): (request: HttpRequest) => HttpResponse {
    return registryResponder(
      {
        entries: this.#catalog?.entries ?? [],
        has: (digest) => this.#intact.has(digest),
        stream: (...range) => this.#store.stream(...range),
      },
      () => this.#catalog === undefined || this.#filling !== undefined,
    );
  }

  /** Finds the peers that respond, and the newest catalog. A generation counts only once its signature is verified. */
  async #survey(signal: AbortSignal): Promise<{ peers: string[]; newest: SignedCatalog | undefined }> {
    const { openHttp } = this.#ports;
    const statuses = await Promise.all(
      this.#options.peers.map(async (url) => ({ url, status: await readPeerStatus(url, openHttp, signal) })),
    );
    const peers: string[] = [];
    let newest = this.#catalog;
    for (const { url, status } of statuses) {
      if ('why' in status) continue;
      peers.push(url);
      if (status.generation <= (newest?.generation ?? 0)) continue;
      const offered = await readPeerCatalog(url, this.#options.signer, openHttp, signal);
      if (!('why' in offered) && offered.generation > (newest?.generation ?? 0)) newest = offered;
    }
    return { peers, newest };
  }

  /** Updates the progress towards a catalog, and returns the blobs that are missing. */
  #note({ generation, entries }: SignedCatalog, problem?: Pick<Filling, 'problem' | 'isFull'>): Descriptor[] {
    const all = blobsOf(entries);
    const missing = all.filter(({ digest }) => !this.#intact.has(digest));
    const earlier = this.#filling?.generation === generation ? this.#filling : undefined;
    const progress = { generation, doneBytes: sizeOf(all) - sizeOf(missing), totalBytes: sizeOf(all) };
    this.#filling = missing.length === 0 ? undefined : { ...(problem ?? earlier), ...progress };
    return missing;
  }

  async #spaceProblem(missing: readonly Descriptor[]): Promise<{ problem: string; isFull: true } | undefined> {
    const [needed, free] = [sizeOf(missing), await this.#ports.host.freeBytes(this.#options.directory)];
    if (needed === 0 || free === undefined || free - needed >= reservedBytes) return undefined;
    return { problem: `it needs ${needed} bytes, which would leave less than 5 GiB free`, isFull: true };
  }

  async #fetch(
    catalog: SignedCatalog,
    missing: readonly Descriptor[],
    peers: readonly string[],
    signal: AbortSignal,
  ): Promise<{ problem: string } | undefined> {
    let problem: string | undefined;
    this.#note(catalog, {});
    const fetchFrom = (url: string, blob: Descriptor) =>
      this.#store.download(blob, (headers) =>
        this.#ports.openHttp(
          { method: 'GET', url: `${url}/v2/rack/blobs/${blob.digest}`, headers, isDirect: true },
          signal,
        ),
      );
    await pLimit(3).map(missing, async (blob) => {
      let why = (await this.#store.verify(blob)) ? undefined : 'no peer responds';
      for (const url of peers) {
        if (why === undefined || signal.aborted) break;
        why = await fetchFrom(url, blob).then(
          () => undefined,
          (thrown: unknown) => `${url}: ${(thrown as Error).message}`,
        );
      }
      problem ??= why;
      if (why !== undefined) return;
      this.#intact.add(blob.digest);
      if (this.#filling !== undefined)
        this.#filling = { ...this.#filling, doneBytes: this.#filling.doneBytes + blob.size };
    });
    return problem === undefined ? undefined : { problem };
  }
}
