import { createHash } from 'node:crypto';
import { basename } from 'node:path';
import { defineFault } from '../../../../core/fault.ts';
import type { Files } from '../../../../core/ports.ts';
import type { RetentionPolicy } from '../../../../core/rack-spec/keys/backups.ts';
import { parseBackupTime } from '../backup-name.ts';
import { backupsPastRetention } from '../retention.ts';
import type { Bucket } from './bucket.ts';

const copyDiffers = defineFault<{ address: string }>('agent/copy-differs', {
  kind: 'environment',
  title: ({ address }) => `Checksum mismatch: the object read back from ${address} differs from the upload`,
  state: () => 'The uploaded copy was deleted. The local backup is intact.',
  remedy: () => 'Run the same command again. If the error repeats, the S3 server is corrupting data.',
});

/**
 * Uploads a verified backup to the bucket, reads it back to compare checksums, and returns its URL. Fault
 * `agent/copy-differs`.
 */
export async function copyToBucket(
  path: string,
  bucket: Bucket,
  signal: AbortSignal,
  { files }: { readonly files: Pick<Files, 'open'> },
): Promise<string> {
  const name = basename(path);
  const file = await files.open(path);
  if (file === undefined) throw new Error(`${path} no longer exists`);
  try {
    const sha256 = await digestOf(file.stream(0, file.sizeBytes));
    await bucket.put(name, file, signal);
    if ((await digestOf(bucket.read(name, signal))) === sha256) return bucket.addressOf(name);
    await bucket.remove(name, signal);
    throw copyDiffers({ address: bucket.addressOf(name) });
  } finally {
    await file.close();
  }
}

/** Lists the rack's backups in the bucket, newest first, using only their names. */
export async function listBucketBackups(rack: string, bucket: Bucket, signal: AbortSignal) {
  const names = await bucket.names(`${rack}-etcd-`, signal);
  const copies = names.flatMap((name) => {
    const takenAt = parseBackupTime(rack, name);
    return takenAt === undefined ? [] : [{ name, takenAt, path: bucket.addressOf(name) }];
  });
  return copies.toSorted((one, other) => (one.takenAt < other.takenAt ? 1 : -1));
}

/**
 * Applies retention to the bucket, as `pruneBackups` does to a directory. `taken` is the path or URL of a verified
 * copy.
 */
export async function pruneBucketBackups(
  { rack, bucket }: { readonly rack: string; readonly bucket: Bucket },
  retention: RetentionPolicy,
  taken: string,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const takenAt = parseBackupTime(rack, basename(taken));
  if (takenAt === undefined) return [];
  const old = backupsPastRetention(await listBucketBackups(rack, bucket, signal), retention, takenAt);
  for (const { name } of old) await bucket.remove(name, signal);
  return old.map(({ path }) => path);
}

async function digestOf(content: AsyncIterable<Uint8Array>): Promise<string> {
  const hash = createHash('sha256');
  for await (const chunk of content) hash.update(chunk);
  return hash.digest('hex');
}
