import { dirname } from 'node:path';
import { type EtcdSnapshot, readEtcdSnapshot } from '../../../cluster/index.ts';
import type { Files, LargeFiles } from '../../../core/ports.ts';
import { openBackup } from './open-backup.ts';

export interface BackupPorts {
  readonly files: Files;
  readonly largeFiles: LargeFiles;
}

/**
 * Opens a sealed backup and reads the snapshot in it whole. In clear it is only in a file without a name, which is gone when this
 * ends, however it ends. `name` is what a
 * fault calls it. Faults: `talos/secrets-locked`, `cluster/etcd-snapshot-damaged`.
 */
export async function readBackup(
  path: string,
  identities: readonly string[],
  { files, largeFiles }: BackupPorts,
  name = path,
): Promise<EtcdSnapshot> {
  const snapshot = await largeFiles.scratch(dirname(path), openBackup(path, identities, files));
  try {
    return await readEtcdSnapshot(snapshot, name);
  } finally {
    await snapshot.close();
  }
}
