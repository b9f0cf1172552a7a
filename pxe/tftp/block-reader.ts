import type { ReadableFile } from '../../core/ports.ts';

/** Read-ahead size, so that a lock-step client does not cause a disk read per block. */
const readAheadBytes = 256 * 1024;

/** Provides a file's blocks in order from a read-ahead buffer. */
export class BlockReader {
  readonly #file: ReadableFile;
  readonly #blockSize: number;
  #start = 0;
  #piece: Uint8Array = new Uint8Array();

  constructor(file: ReadableFile, blockSize: number) {
    this.#file = file;
    this.#blockSize = blockSize;
  }

  /** Returns a block's data (numbered from 1) if it is buffered. Otherwise call `load` first. */
  take(block: number): Uint8Array | undefined {
    const from = (block - 1) * this.#blockSize;
    const to = Math.min(from + this.#blockSize, this.#file.sizeBytes);
    if (from < this.#start || to > this.#start + this.#piece.length) return undefined;
    return this.#piece.subarray(from - this.#start, to - this.#start);
  }

  /** Fills the buffer from this block on. Rejects if the file has shrunk since it was opened. */
  async load(block: number): Promise<void> {
    const from = (block - 1) * this.#blockSize;
    const length = Math.min(Math.max(readAheadBytes, this.#blockSize), this.#file.sizeBytes - from);
    const piece = await this.#file.read(from, length);
    if (piece.length < length) throw new RangeError('the file was truncated during the transfer');
    this.#start = from;
    this.#piece = piece;
  }
}
