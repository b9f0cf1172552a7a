import type { Content, Descriptor } from '../../../core/oci-content.ts';

interface Chunk {
  readonly buffer: Uint8Array;
  /** The number of bytes that were read into it. */
  readonly length: Promise<number>;
  readers: number;
}

/**
 * Streams blobs through a cache of recent chunks. The machines of a rack pull the same layers at about the same time, so
 * most of them get a chunk that another has just read. A yielded chunk is valid until the next one is requested.
 */
export function sharedChunks(
  content: Pick<Content, 'stream'>,
  { chunkBytes = 512 * 1024, capacity = 128 } = {},
): (blob: Pick<Descriptor, 'digest' | 'size'>, startBytes: number, endBytes: number) => AsyncIterable<Uint8Array> {
  /** Least recently used first. */
  const chunks = new Map<string, Chunk>();

  /** Takes the buffer of the oldest chunk that no download uses. Reusing buffers keeps the memory flat. */
  const takeBuffer = (): Uint8Array => {
    let taken: Uint8Array | undefined;
    for (const [key, { buffer, readers }] of chunks) {
      if (chunks.size < capacity) break;
      if (readers > 0) continue;
      chunks.delete(key);
      taken = buffer;
    }
    return taken ?? new Uint8Array(chunkBytes);
  };

  const read = async (digest: string, start: number, end: number, buffer: Uint8Array): Promise<number> => {
    let length = 0;
    for await (const part of content.stream(digest, start, end, buffer)) {
      if (part.buffer !== buffer.buffer) buffer.set(part, length);
      length += part.length;
    }
    if (length !== end - start) throw new Error(`the blob ${digest} is truncated`);
    return length;
  };

  return async function* ({ digest, size }, start, end) {
    for (let at = start - (start % chunkBytes); at < end; at += chunkBytes) {
      const key = `${digest} ${at}`;
      let chunk = chunks.get(key);
      if (chunk === undefined) {
        const buffer = takeBuffer();
        chunk = { buffer, length: read(digest, at, Math.min(at + chunkBytes, size), buffer), readers: 0 };
      }
      chunks.delete(key);
      chunks.set(key, chunk);
      chunk.readers += 1;
      try {
        const length = await chunk.length.catch((thrown: unknown) => {
          chunks.delete(key);
          throw thrown;
        });
        yield chunk.buffer.subarray(Math.max(start - at, 0), Math.min(end - at, length));
      } finally {
        chunk.readers -= 1;
      }
    }
  };
}
