import { join } from 'node:path';
import type { EtcdSnapshot } from '../../../../cluster/index.ts';
import { defineFault, Fault } from '../../../../core/fault.ts';
import { type BackupPorts, readBackup } from '../read-backup.ts';
import { findCopies } from './copy-to-bucket.ts';
import type { Bucket } from './open-bucket.ts';

const bucketEmpty = defineFault<{ rack: string; place: string }>('agent/bucket-empty', {
  kind: 'operator',
  exitCode: 4,
  title: ({ rack, place }) => `There is no backup of ${rack} in ${place}`,
  state: () => 'Nothing was fetched.',
  remedy: () => 'Look at backups.bucket and at name of the rack file: backups begin with the name of their rack.',
});

export interface FetchBackup {
  readonly rack: string;
  readonly bucket: Bucket;
  /** It is there. */
  readonly folder: string;
  readonly identities: readonly string[];
  readonly signal: AbortSignal;
}

/**
 * Brings the newest backup of a bucket into a folder, where a restore looks for it. It has its name there once it was read whole; one that
 * is damaged is passed over, and the fault is that of the first. Fault `agent/bucket-empty`.
 */
export async function fetchBackup(
  { rack, bucket, folder, identities, signal }: FetchBackup,
  ports: BackupPorts,
): Promise<EtcdSnapshot & { readonly path: string }> {
  let first: Fault | undefined;
  for (const { name, path: address } of await findCopies(rack, bucket, signal)) {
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
      const snapshot = await readBackup(draft, identities, ports, address);
      await ports.largeFiles.rename(draft, path);
      return { ...snapshot, path };
    } catch (thrown) {
      await ports.largeFiles.remove(draft);
      if (!(thrown instanceof Fault) || signal.aborted) throw thrown;
      first ??= thrown;
    }
  }
  throw first ?? bucketEmpty({ rack, place: bucket.addressOf('') });
}
