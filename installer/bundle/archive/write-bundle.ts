import type { KeyObject } from 'node:crypto';
import type { Content } from '../../../core/oci-content.ts';
import type { LargeFiles } from '../../../core/ports.ts';
import { packTar, type TarMember } from '../../../pxe/index.ts';
import { blobsOf, sizeOf } from '../content.ts';
import { isManifest } from '../manifests.ts';
import { type BundleFacts, encodeIndex, signatureMember } from './bundle-index.ts';
import { blobPath } from './open-layout.ts';
import { signBytes } from './signature.ts';
import type { OnBytes } from './verify-bundle.ts';

export interface BundleToWrite {
  readonly path: string;
  readonly content: Pick<Content, 'entries' | 'stream'>;
  readonly facts: BundleFacts;
  readonly key?: KeyObject | undefined;
  readonly onBytes?: OnBytes;
  readonly signal?: AbortSignal;
}

/**
 * Writes an OCI layout as an uncompressed tar archive, with each blob once, and returns its size. The file appears only
 * when it is complete. The same content gives the same bytes.
 */
export async function writeBundle(
  { path, content, facts, key, onBytes, signal }: BundleToWrite,
  largeFiles: LargeFiles,
): Promise<number> {
  const omitted = new Set(facts.omitted);
  const index = encodeIndex(content.entries, facts);
  // Manifests come first, so that a truncated bundle can still tell which image a missing blob belongs to.
  const blobs = blobsOf(content.entries)
    .filter(({ digest }) => !omitted.has(digest))
    .toSorted((one, other) => Number(isManifest(other)) - Number(isManifest(one)));
  const small = (name: string, bytes: Uint8Array): TarMember => ({ name, sizeBytes: bytes.length, content: [bytes] });
  function* members(): Generator<TarMember> {
    yield small('oci-layout', Buffer.from('{"imageLayoutVersion":"1.0.0"}'));
    yield small('index.json', index);
    if (key !== undefined) yield small(signatureMember, signBytes(index, key));
    for (const { digest, size } of blobs)
      yield { name: blobPath(digest), sizeBytes: size, content: content.stream(digest, 0, size) };
  }
  const [draft, total] = [`${path}.partial`, sizeOf(blobs)];
  await largeFiles.remove(draft);
  const file = await largeFiles.append(draft);
  let written = 0;
  try {
    try {
      for await (const chunk of packTar(members())) {
        signal?.throwIfAborted();
        await file.write(chunk);
        written += chunk.length;
        onBytes?.(Math.min(written, total), total);
      }
    } finally {
      await file.close();
    }
    await largeFiles.rename(draft, path);
    return written;
  } finally {
    await largeFiles.remove(draft);
  }
}
