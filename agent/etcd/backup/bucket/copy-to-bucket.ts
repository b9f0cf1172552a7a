import { createHash } from 'node:crypto';
import { basename } from 'node:path';
import { defineFault } from '../../../../core/fault.ts';
import type { Files } from '../../../../core/ports.ts';
import type { KeepRule } from '../../../../core/rack-spec/keys/backups.ts';
import { timeOfBackup } from '../backup-name.ts';
import { outlivedBackups } from '../outlived-backups.ts';
import type { Bucket } from './open-bucket.ts';

const copyDiffers = defineFault<{ address: string }>('agent/copy-differs', {
  kind: 'environment',
  title: ({ address }) => `What came back from ${address} is not what was sent there`,
  state: () => 'The copy was removed. The backup in the folder of this computer is whole.',
  remedy: () => 'Run the same command again; when it says so again, the S3 server loses data.',
});

/** Copies a backup that is whole into the bucket, and reads it back from there. Gives its address. Fault `agent/copy-differs`. */
export async function copyToBucket(
  path: string,
  bucket: Bucket,
  signal: AbortSignal,
  { files }: { readonly files: Pick<Files, 'open'> },
): Promise<string> {
  const name = basename(path);
  const file = await files.open(path);
  if (file === undefined) throw new Error(`${path} is gone`);
  try {
    const sha256 = await digestOf(file.stream(0, file.sizeBytes));
    await bucket.put(name, file, sha256, signal);
    if ((await digestOf(bucket.read(name, signal))) === sha256) return bucket.addressOf(name);
    await bucket.remove(name, signal);
    throw copyDiffers({ address: bucket.addressOf(name) });
  } finally {
    await file.close();
  }
}

/** The rack's backups in the bucket, the newest first, by their names alone. */
export async function findCopies(rack: string, bucket: Bucket, signal: AbortSignal) {
  const names = await bucket.names(`${rack}-etcd-`, signal);
  const copies = names.flatMap((name) => {
    const takenAt = timeOfBackup(rack, name);
    return takenAt === undefined ? [] : [{ name, takenAt, path: bucket.addressOf(name) }];
  });
  return copies.toSorted((one, other) => (one.takenAt < other.takenAt ? 1 : -1));
}

/** As `pruneBackups` does in a folder: `taken` is the path or address of a copy that was read back. */
export async function pruneCopies(
  { rack, bucket }: { readonly rack: string; readonly bucket: Bucket },
  keep: KeepRule,
  taken: string,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const takenAt = timeOfBackup(rack, basename(taken));
  if (takenAt === undefined) return [];
  const old = outlivedBackups(await findCopies(rack, bucket, signal), keep, takenAt);
  for (const { name } of old) await bucket.remove(name, signal);
  return old.map(({ path }) => path);
}

async function digestOf(content: AsyncIterable<Uint8Array>): Promise<string> {
  const hash = createHash('sha256');
  for await (const chunk of content) hash.update(chunk);
  return hash.digest('hex');
}
