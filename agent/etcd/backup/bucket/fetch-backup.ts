import { join } from 'node:path';
import type { EtcdSnapshot } from '../../../../cluster/index.ts';
import { defineFault, type Fault } from '../../../../core/fault.ts';
import { type BackupPorts, isCorruption, verifyBackup } from '../verify-backup.ts';
import type { Bucket } from './bucket.ts';
import { listBucketBackups } from './copy-to-bucket.ts';

const bucketEmpty = defineFault<{ rack: string; place: string }>('agent/bucket-empty', {
  kind: 'operator',
  exitCode: 4,
  title: ({ rack, place }) => `No backup of ${rack} found in ${place}`,
  state: () => 'Nothing was fetched.',
  remedy: () => 'Check backups.bucket and name in the rack file: backup names start with the rack name.',
});

export interface FetchBackup {
  readonly rack: string;
  readonly bucket: Bucket;
  /** Must already exist. */
  readonly folder: string;
  readonly identities: readonly string[];
  readonly signal: AbortSignal;
  /** Called for each newer backup that arrived complete and is corrupt. */
  readonly onCorrupt: (address: string, fault: Fault) => void;
}

/**
 * Downloads the newest backup from the bucket into the directory where a restore looks for it. The file gets its final
 * name only after verification. Only a corrupt backup is passed over for an older one; any other failure ends the
 * fetch. If all are corrupt, the first fault is thrown. Fault `agent/bucket-empty`.
 */
export async function fetchBackup(
  { rack, bucket, folder, identities, signal, onCorrupt }: FetchBackup,
  ports: BackupPorts,
): Promise<EtcdSnapshot & { readonly path: string }> {
  let first: Fault | undefined;
  for (const { name, path: address } of await listBucketBackups(rack, bucket, signal)) {
    const path = join(folder, name);
    const draft = `${path}.draft`;
    await ports.largeFiles.remove(draft);
    try {
      const file = await ports.largeFiles.append(draft, 0o600);
      try {
        for await (const piece of bucket.read(name, signal)) await file.write(piece);
      } finally {
        await file.close();
      }
      const snapshot = await verifyBackup(draft, identities, ports, address);
      await ports.largeFiles.rename(draft, path);
      return { ...snapshot, path };
    } catch (thrown) {
      await ports.largeFiles.remove(draft);
      if (!isCorruption(thrown) || signal.aborted) throw thrown;
      onCorrupt(address, thrown);
      first ??= thrown;
    }
  }
  throw first ?? bucketEmpty({ rack, place: bucket.addressOf('') });
}
