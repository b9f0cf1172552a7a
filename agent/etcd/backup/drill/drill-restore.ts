import { join } from 'node:path';
import { defineFault } from '../../../../core/fault.ts';
import type { Clock, InScratchFolder, RunProgram } from '../../../../core/ports.ts';
import { findBackups, isFutureDated, type StoredBackup } from '../list-backups.ts';
import { openBackup } from '../open-backup.ts';
import { type BackupPorts, verifyBackup } from '../verify-backup.ts';
import { type LastDrill, saveLastDrill } from './last-drill.ts';
import { recordingFailure } from './last-failure.ts';
import { restoreFailed, restoreWithEtcd } from './restore-with-etcd.ts';

const noBackupYet = defineFault<{ rack: string; folder: string }>('agent/no-backup-yet', {
  kind: 'operator',
  exitCode: 4,
  title: ({ rack, folder }) => `No backup of ${rack} found in ${folder}`,
  state: () => 'No restore test was run.',
  remedy: () => 'Take one with rackwright backup etcd, or download one from the bucket with rackwright backup fetch.',
});

export interface DrillRestore {
  readonly rack: string;
  readonly folder: string;
  readonly stateDirectory: string;
  readonly identities: readonly string[];
  readonly signal: AbortSignal;
}

export interface DrillPorts extends BackupPorts {
  readonly clock: Clock;
  readonly runProgram: RunProgram;
  readonly inScratchFolder: InScratchFolder;
}

/**
 * Runs a restore test: starts a local etcd from the newest backup. If etcd is not installed, only verifies the backup
 * file. The result, including which of the two was done, is stored for `status`. Does not contact the cluster. Faults:
 * `agent/no-backup-yet`, `agent/restore-drill-failed`, and those of reading a backup.
 */
export async function drillRestore(drill: DrillRestore, ports: DrillPorts): Promise<LastDrill> {
  const { rack, folder } = drill;
  const all = await findBackups({ rack, folder }, ports);
  const newest = all.find((one) => !isFutureDated(one, ports.clock)) ?? all[0];
  if (newest === undefined) throw noBackupYet({ rack, folder });
  return recordingFailure('drill', drill, ports.files, () => testRestore(newest, drill, ports));
}

async function testRestore(
  { path, takenAt }: StoredBackup,
  { stateDirectory, identities, signal }: DrillRestore,
  ports: DrillPorts,
): Promise<LastDrill> {
  const { revision } = await verifyBackup(path, identities, ports);
  const restored = await ports.inScratchFolder(async (scratch) => {
    const file = join(scratch, 'snapshot.db');
    const plaintext = await ports.largeFiles.append(file, 0o600);
    try {
      for await (const piece of openBackup(path, identities, ports.files)) await plaintext.write(piece);
    } finally {
      await plaintext.close();
    }
    return restoreWithEtcd({ folder: scratch, file, signal }, ports);
  });
  if (!('missing' in restored) && restored.revision !== revision)
    throw restoreFailed({ by: restored.by, says: `restored revision ${restored.revision}, expected ${revision}` });
  const how = 'missing' in restored ? { onlyRead: restored.missing } : { by: restored.by, keys: restored.keys };
  const drill = { at: ports.clock.now().toISOString(), backup: path, takenAt, revision, ...how };
  await saveLastDrill(stateDirectory, drill, ports.files);
  return drill;
}
