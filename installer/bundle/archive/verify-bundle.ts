import { createHash, type KeyObject } from 'node:crypto';
import { bundleCorrupt, bundleUntrusted } from '../bundle-faults.ts';
import { blobsOf, sizeOf } from '../content.ts';
import type { Bundle } from './open-bundle.ts';
import { isSignedBy } from './signature.ts';

/** Receives the number of bytes that are done, and their total. */
export type OnBytes = (doneBytes: number, totalBytes: number) => void;

/**
 * Checks the signature if a key is given, and hashes every blob. Faults: `installer/bundle-untrusted`,
 * `installer/bundle-corrupt`.
 */
export async function verifyBundle(
  bundle: Bundle,
  {
    key,
    onBytes,
    signal,
  }: {
    readonly key?: KeyObject | undefined;
    readonly onBytes?: OnBytes | undefined;
    readonly signal?: AbortSignal;
  } = {},
): Promise<void> {
  const { path, index, signature, entries } = bundle;
  if (key !== undefined && signature === undefined) throw bundleUntrusted({ path, why: 'it is not signed' });
  if (key !== undefined && signature !== undefined && !isSignedBy(index, signature, key))
    throw bundleUntrusted({ path, why: 'its signature does not match the public key' });
  const blobs = blobsOf(entries).filter(({ digest }) => bundle.has(digest));
  const [reused, total] = [new Uint8Array(1024 * 1024), sizeOf(blobs)];
  let done = 0;
  for (const { digest, size } of blobs) {
    const hash = createHash('sha256');
    for await (const chunk of bundle.stream(digest, 0, size, reused)) {
      signal?.throwIfAborted();
      hash.update(chunk);
      done += chunk.length;
      onBytes?.(done, total);
    }
    if (`sha256:${hash.digest('hex')}` === digest) continue;
    const owner = entries.find((entry) => entry.blobs.some((blob) => blob.digest === digest));
    throw bundleCorrupt({ path, why: `the blob ${digest} of ${owner?.name ?? ''} does not match its digest` });
  }
}
