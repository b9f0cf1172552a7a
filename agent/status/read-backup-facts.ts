import type { Clock, Files, LargeFiles } from '../../core/ports.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { parseTimestamp } from '../../core/values/timestamp.ts';
import { backupDirectoryIn } from '../etcd/backup/backup-deps.ts';
import { readLastDrill } from '../etcd/backup/drill/last-drill.ts';
import { readLastFailure } from '../etcd/backup/drill/last-failure.ts';
import { findNewestBackup } from '../etcd/backup/list-backups.ts';
import type { BackupFacts } from './cluster-facts.ts';

const hour = 60 * 60 * 1000;

/** Reads the age of the newest local backup from its file name, and the last restore test. No backup is opened. */
export async function readBackupFacts(
  { spec, stateDirectory }: { readonly spec: Pick<RackSpec, 'name' | 'backups'>; readonly stateDirectory: string },
  ports: {
    readonly files: Pick<Files, 'readText'>;
    readonly largeFiles: Pick<LargeFiles, 'list'>;
    readonly clock: Pick<Clock, 'now'>;
  },
): Promise<BackupFacts> {
  const hoursSince = (at: string) => (ports.clock.now().getTime() - (parseTimestamp(at) ?? 0)) / hour;
  const newest = await findNewestBackup({ rack: spec.name, folder: backupDirectoryIn(stateDirectory) }, ports);
  const drill = await readLastDrill(stateDirectory, ports.files);
  return {
    failures: {
      drill: await readLastFailure('drill', stateDirectory, ports.files),
      copy: await readLastFailure('copy', stateDirectory, ports.files),
    },
    ...(newest === undefined ? {} : { ageHours: hoursSince(newest.takenAt) }),
    ...(spec.backups === undefined ? {} : { everyHours: spec.backups.everyHours }),
    ...(drill === undefined
      ? {}
      : { drill: { date: drill.at.slice(0, 10), ageDays: hoursSince(drill.at) / 24, by: drill.by } }),
  };
}
