import type { Content } from '../../../core/oci-content.ts';
import { digestOf } from '../../artifact/encode-artifact.ts';
import { manifestType } from '../manifests.ts';

/** Content in memory: for each name, a manifest with this text as its one layer. */
export function memoryContent(layers: Readonly<Record<string, string>>): Content {
  const stored = new Map<string, Buffer>();
  const put = (mediaType: string, text: string) => {
    const bytes = Buffer.from(text);
    stored.set(digestOf(bytes), bytes);
    return { mediaType, digest: digestOf(bytes), size: bytes.length };
  };
  const entries = Object.entries(layers).map(([name, text]) => {
    const layer = put('application/octet-stream', text);
    const root = put(manifestType, JSON.stringify({ schemaVersion: 2, layers: [layer] }));
    return { name, root, blobs: [root, layer], lacks: [] };
  });
  return {
    entries,
    has: (digest) => stored.has(digest),
    async *stream(digest, start, end) {
      yield stored.get(digest)?.subarray(start, end) ?? Buffer.alloc(0);
    },
  };
}
