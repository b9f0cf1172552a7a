import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { defineFault } from '../../../core/fault.ts';
import type { Files, ReadableFile } from '../../../core/ports.ts';
import type { Bucket } from './bucket/bucket.ts';

const otherOwner = defineFault<{ rack: string; marker: string }>('agent/backups-of-other-cluster', {
  kind: 'operator',
  exitCode: 4,
  title: ({ rack, marker }) => `${marker} shows that the backups there belong to another cluster named ${rack}`,
  state: () => 'Nothing there was read, added or deleted.',
  remedy: ({ marker }) =>
    `Use another bucket or folder. If the other cluster no longer exists, move its backups away and delete ${marker}.`,
});

/** Backups are named after the rack, so a marker beside them says which cluster of that name they belong to. */
export interface BackupOwner {
  readonly rack: string;
  /** The id in the cluster secrets. */
  readonly clusterId: string;
}

const markerName = ({ rack }: BackupOwner) => `${rack}-cluster-id`;
const markerText = ({ clusterId }: BackupOwner) => `${createHash('sha256').update(clusterId).digest('hex')}\n`;

/** Checks a folder's marker, and writes it if there is none. Fault `agent/backups-of-other-cluster`. */
export async function claimFolder(
  folder: string,
  owner: BackupOwner,
  files: Pick<Files, 'readText' | 'writeAtomically'>,
): Promise<void> {
  const marker = join(folder, markerName(owner));
  const found = await files.readText(marker);
  if (found === undefined) await files.writeAtomically(marker, markerText(owner), 0o600);
  else if (found !== markerText(owner)) throw otherOwner({ rack: owner.rack, marker });
}

/**
 * Wraps a bucket so that listing and uploading first check its marker. The first upload writes it. Fault
 * `agent/backups-of-other-cluster`.
 */
export function ownedBucket(bucket: Bucket, owner: BackupOwner): Bucket {
  const name = markerName(owner);
  const isMarked = async (signal: AbortSignal) => {
    if (!(await bucket.names(name, signal)).includes(name)) return false;
    const found = Buffer.concat(await Array.fromAsync(bucket.read(name, signal))).toString();
    if (found !== markerText(owner)) throw otherOwner({ rack: owner.rack, marker: bucket.addressOf(name) });
    return true;
  };
  return {
    ...bucket,
    async names(start, signal) {
      await isMarked(signal);
      return bucket.names(start, signal);
    },
    async put(object, file, signal) {
      if (!(await isMarked(signal))) await bucket.put(name, fileOf(Buffer.from(markerText(owner))), signal);
      await bucket.put(object, file, signal);
    },
  };
}

const fileOf = (bytes: Uint8Array): ReadableFile => ({
  sizeBytes: bytes.length,
  read: async (offset, length) => bytes.subarray(offset, offset + length),
  async *stream(start, end) {
    yield bytes.subarray(start, end);
  },
  close: async () => undefined,
});
