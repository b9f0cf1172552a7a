import { describe, expect, it } from 'vitest';
import { sharedChunks } from './shared-chunks.ts';

const text = 'abcdefghijklmnopqrstuvwxyz';
const blob = { digest: 'letters', size: text.length };

function cache(stored = text) {
  const reads: number[] = [];
  async function* stream(_digest: string, start: number, end: number): AsyncGenerator<Uint8Array> {
    reads.push(start);
    yield Buffer.from(stored.slice(start, end));
  }
  return { reads, stream: sharedChunks({ stream }, { chunkBytes: 4, capacity: 2 }) };
}

async function textOf(chunks: AsyncIterable<Uint8Array>): Promise<string> {
  let all = '';
  for await (const chunk of chunks) all += Buffer.from(chunk).toString();
  return all;
}

describe('sharedChunks', () => {
  it('reads each chunk once for downloads that run together, whatever their ranges', async () => {
    const { reads, stream } = cache();
    const texts = await Promise.all([textOf(stream(blob, 0, 26)), textOf(stream(blob, 1, 10))]);
    expect(texts).toEqual([text, text.slice(1, 10)]);
    expect(reads).toEqual([0, 4, 8, 12, 16, 20, 24]);
  });

  it('does not overwrite a chunk that a slow download is still sending', async () => {
    const { stream } = cache();
    for await (const held of stream(blob, 0, 4)) {
      expect(await textOf(stream(blob, 5, 26))).toBe(text.slice(5));
      expect(Buffer.from(held).toString()).toBe('abcd');
    }
    expect.assertions(2);
  });

  it('fails for a truncated blob, and reads it again next time', async () => {
    const { reads, stream } = cache('ab');
    for (const _ of [1, 2]) await expect(textOf(stream(blob, 0, 26))).rejects.toThrow('letters');
    expect(reads).toEqual([0, 0]);
  });
});
