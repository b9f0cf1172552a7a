import { createHash } from 'node:crypto';
import { buffer } from 'node:stream/consumers';
import type { Descriptor } from '../../core/oci-content.ts';
import type { HttpDownload } from '../../core/ports.ts';
import { AssetCache, type CachePorts } from '../../pxe/index.ts';
import { digestOf } from '../artifact/encode-artifact.ts';
import { streamFile } from './archive/open-layout.ts';

const hexOf = (digest: string): string => digest.slice('sha256:'.length);

/** Blobs in a directory, named by their digest. A blob gets its name only after its digest was verified. */
export class BlobStore {
  readonly cache: AssetCache;
  readonly #ports: CachePorts;

  constructor(directory: string, ports: CachePorts) {
    this.cache = new AssetCache(directory, ports);
    this.#ports = ports;
  }

  has({ digest, size }: Pick<Descriptor, 'digest' | 'size'>): Promise<boolean> {
    return this.cache.has({ sha256: hexOf(digest), sizeBytes: size, from: '' });
  }

  stream(digest: string, startBytes: number, endBytes: number, reused?: Uint8Array): AsyncIterable<Uint8Array> {
    return streamFile(this.#ports.files, this.cache.pathOf(hexOf(digest)), startBytes, endBytes, reused);
  }

  /** Reads a small blob. Returns `undefined` if it is missing or damaged. */
  async read(digest: string): Promise<Buffer | undefined> {
    const bytes = await buffer(this.stream(digest, 0, Number.MAX_SAFE_INTEGER));
    return digestOf(bytes) === digest ? bytes : undefined;
  }

  async put(mediaType: string, bytes: Uint8Array): Promise<Descriptor> {
    const digest = digestOf(bytes);
    await this.#ports.files.writeAtomically(this.cache.pathOf(hexOf(digest)), bytes, 0o644);
    return { mediaType, digest, size: bytes.length };
  }

  /** Hashes a stored blob, and deletes it if it is damaged. Returns whether it is intact. */
  async verify({ digest, size }: Descriptor): Promise<boolean> {
    if (!(await this.has({ digest, size }))) return false;
    const hash = createHash('sha256');
    for await (const chunk of this.stream(digest, 0, size, new Uint8Array(Math.min(size, 512 * 1024))))
      hash.update(chunk);
    if (hash.digest('hex') !== hexOf(digest)) {
      await this.#ports.largeFiles.remove(this.cache.pathOf(hexOf(digest)));
      return false;
    }
    return true;
  }

  /**
   * Makes one attempt to download a blob, from where an earlier one stopped. `onBytes` receives how much of it is on
   * disk. Throws if the blob is not complete afterwards.
   */
  async download(
    { digest, size }: Descriptor,
    get: (headers: Readonly<Record<string, string>>) => Promise<HttpDownload>,
    onBytes?: (bytes: number) => void,
  ): Promise<void> {
    const { files, largeFiles } = this.#ports;
    const draft = this.cache.draftOf(hexOf(digest));
    let [hash, done] = [createHash('sha256'), 0];
    for await (const chunk of streamFile(files, draft, 0, size + 1, new Uint8Array(256 * 1024))) {
      hash.update(chunk);
      done += chunk.length;
    }
    if (done < size || size === 0) {
      const { status, headers, body } = await get(done === 0 ? {} : { range: `bytes=${done}-` });
      const isResumed = status === 206 && headers['content-range']?.startsWith(`bytes ${done}-`) === true;
      if (status !== 200 && !isResumed) {
        for await (const _ of body) break;
        throw new Error(`the blob ${digest} returned status ${status}`);
      }
      if (!isResumed) [hash, done] = [createHash('sha256'), 0];
      if (!isResumed) await largeFiles.remove(draft);
      const file = await largeFiles.append(draft);
      try {
        for await (const chunk of body) {
          done += chunk.length;
          if (done > size) break;
          hash.update(chunk);
          await file.write(chunk);
          onBytes?.(done);
        }
      } finally {
        await file.close();
      }
      if (done < size) throw new Error(`received ${done} of ${size} bytes of the blob ${digest}`);
    }
    if (done === size && hash.digest('hex') === hexOf(digest)) return this.cache.keep(draft, hexOf(digest));
    await largeFiles.remove(draft);
    throw new Error(`the blob ${digest} does not match its digest`);
  }

  /** Deletes every other blob, and partial downloads. */
  async retain(blobs: readonly Descriptor[]): Promise<void> {
    const { largeFiles } = this.#ports;
    const kept = new Set(blobs.map(({ digest }) => hexOf(digest)));
    for (const name of await largeFiles.list(this.cache.pathOf('')))
      if (!kept.has(name)) await largeFiles.remove(this.cache.pathOf(name));
    for (const name of await largeFiles.list(this.cache.draftOf(''))) await largeFiles.remove(this.cache.draftOf(name));
  }
}
