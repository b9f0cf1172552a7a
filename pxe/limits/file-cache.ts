import type { Files, ReadableFile } from '../../core/ports.ts';

/** The unit of disk reads. The first reader that needs a byte loads the whole piece. */
const pieceBytes = 4 * 1024 * 1024;

/** The unit of writes to a connection. Whole pieces on ten connections thrash the CPU cache and take 10% longer. */
const chunkBytes = 1024 * 1024;

interface Cached {
  readonly revision: string;
  readonly pieces: Map<number, Promise<Uint8Array>>;
}

/**
 * Caches boot files in memory, so that a whole rack booting over TFTP and HTTP reads each piece from disk once, without
 * copies. The next piece is read ahead, so a client slower than the disk waits only once. A changed file is read again.
 * Above `capacityBytes`, the least recently used pieces are evicted. Files without a revision bypass the cache.
 */
export class FileCache implements Pick<Files, 'open'> {
  readonly #files: Pick<Files, 'open'>;
  readonly #capacityPieces: number;
  readonly #cached = new Map<string, Cached>();
  readonly #used = new Map<Promise<Uint8Array>, () => void>();

  constructor(files: Pick<Files, 'open'>, capacityBytes = 1024 * 1024 * 1024) {
    this.#files = files;
    this.#capacityPieces = Math.max(1, Math.floor(capacityBytes / pieceBytes));
  }

  async open(path: string): Promise<ReadableFile | undefined> {
    const file = await this.#files.open(path);
    if (file?.revision === undefined) return file;
    const { sizeBytes, revision } = file;
    let cached = this.#cached.get(path);
    if (cached?.revision !== revision) {
      this.#forget(path);
      cached = { revision, pieces: new Map() };
      this.#cached.set(path, cached);
    }
    const { pieces } = cached;
    /** Another transfer's read can fail when that transfer ends, so retry once with this file handle. */
    const pieceAt = (index: number) => {
      const piece = this.#piece(file, pieces, index).catch(() => this.#piece(file, pieces, index));
      const isNextAbsent = (index + 1) * pieceBytes < sizeBytes && !pieces.has(index + 1);
      if (isNextAbsent && this.#capacityPieces > 1) void this.#piece(file, pieces, index + 1).catch(() => undefined);
      return piece;
    };
    const part = async (at: number, end: number) => {
      const start = at % pieceBytes;
      return (await pieceAt(Math.floor(at / pieceBytes))).subarray(
        start,
        start + Math.min(end - at, pieceBytes - start),
      );
    };
    async function* stream(startBytes: number, endBytes: number) {
      for (let at = startBytes; at < Math.min(endBytes, sizeBytes); ) {
        const chunk = await part(at, Math.min(at + chunkBytes, endBytes));
        if (chunk.length === 0) return;
        yield chunk;
        at += chunk.length;
      }
    }
    return {
      sizeBytes,
      revision,
      stream,
      read: async (offsetBytes, lengthBytes) => {
        const end = Math.min(offsetBytes + lengthBytes, sizeBytes);
        if (offsetBytes >= end) return new Uint8Array();
        const first = await part(offsetBytes, end);
        if (first.length === end - offsetBytes) return first;
        return Buffer.concat(await Array.fromAsync(stream(offsetBytes, end)));
      },
      close: () => file.close(),
    };
  }

  #piece(file: ReadableFile, pieces: Cached['pieces'], index: number): Promise<Uint8Array> {
    const known = pieces.get(index);
    if (known !== undefined) {
      const forget = this.#used.get(known);
      if (forget !== undefined && this.#used.delete(known)) this.#used.set(known, forget);
      return known;
    }
    const piece = file.read(index * pieceBytes, pieceBytes);
    const forget = () => {
      this.#used.delete(piece);
      if (pieces.get(index) === piece) pieces.delete(index);
    };
    pieces.set(index, piece);
    this.#used.set(piece, forget);
    // Forget a failed read so that the next reader retries. Current readers get the error.
    piece.catch(forget);
    if (this.#used.size > this.#capacityPieces) for (const oldest of [...this.#used.values()].slice(0, 1)) oldest();
    return piece;
  }

  #forget(path: string): void {
    for (const piece of this.#cached.get(path)?.pieces.values() ?? []) this.#used.delete(piece);
    this.#cached.delete(path);
  }
}
