import { dirname } from 'node:path';
import { type EtcdSnapshot, readEtcdSnapshot } from '../../../cluster/index.ts';
import { Fault } from '../../../core/fault.ts';
import type { Files, LargeFiles } from '../../../core/ports.ts';
import { openBackup } from './open-backup.ts';

export interface BackupPorts {
  readonly files: Files;
  readonly largeFiles: LargeFiles;
}

/** Whether `verifyBackup` read the whole file and found it unusable. Any other fault says nothing about the backup. */
export const isCorruption = (thrown: unknown): thrown is Fault =>
  thrown instanceof Fault && ['talos/secrets-locked', 'cluster/etcd-snapshot-damaged'].includes(thrown.code);

/**
 * Decrypts a backup and verifies the whole snapshot. No plaintext reaches the disk.
 * `name` is used in fault messages. Faults: `talos/secrets-locked`,
 * `cluster/etcd-snapshot-damaged`.
 */
export async function verifyBackup(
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
