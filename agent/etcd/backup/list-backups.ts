import { basename, join } from 'node:path';
import type { EtcdSnapshot } from '../../../cluster/index.ts';
import { Fault } from '../../../core/fault.ts';
import type { Clock, LargeFiles } from '../../../core/ports.ts';
import type { RetentionPolicy } from '../../../core/rack-spec/keys/backups.ts';
import { parseTimestamp } from '../../../core/values/timestamp.ts';
import { parseBackupTime } from './backup-name.ts';
import { backupsPastRetention } from './retention.ts';
import { type BackupPorts, verifyBackup } from './verify-backup.ts';

export interface StoredBackup {
  readonly path: string;
  /** ISO 8601, in UTC. */
  readonly takenAt: string;
}

interface BackupLocation {
  readonly rack: string;
  readonly folder: string;
}

/** Lists the rack's backups, newest first, using only their file names. */
export async function findBackups(
  { rack, folder }: BackupLocation,
  { largeFiles }: { readonly largeFiles: Pick<LargeFiles, 'list'> },
): Promise<readonly StoredBackup[]> {
  const backups = (await largeFiles.list(folder)).flatMap((name) => {
    const takenAt = parseBackupTime(rack, name);
    return takenAt === undefined ? [] : [{ path: join(folder, name), takenAt }];
  });
  return backups.toSorted((one, other) => (one.takenAt < other.takenAt ? 1 : -1));
}

/** Whether the backup is dated in the future. The clock was or is wrong, so the name does not indicate its age. */
export const isFutureDated = ({ takenAt }: StoredBackup, clock: Pick<Clock, 'now'>): boolean =>
  (parseTimestamp(takenAt) ?? 0) > clock.now().getTime();

/** Returns the newest backup that is not dated in the future. */
export const findNewestBackup = async (
  of: BackupLocation,
  ports: { readonly largeFiles: Pick<LargeFiles, 'list'>; readonly clock: Pick<Clock, 'now'> },
): Promise<StoredBackup | undefined> => (await findBackups(of, ports)).find((one) => !isFutureDated(one, ports.clock));

/**
 * Decrypts and verifies every backup. A fault is returned per backup, so that one bad file does not hide the others.
 */
export async function verifyBackups(
  of: BackupLocation,
  identities: readonly string[],
  ports: BackupPorts,
): Promise<readonly (StoredBackup & { readonly content: EtcdSnapshot | Fault })[]> {
  const checked: (StoredBackup & { readonly content: EtcdSnapshot | Fault })[] = [];
  for (const backup of await findBackups(of, ports)) {
    const content = await verifyBackup(backup.path, identities, ports).catch((thrown: unknown) => {
      if (thrown instanceof Fault) return thrown;
      throw thrown;
    });
    checked.push({ ...backup, content });
  }
  return checked;
}

/**
 * Applies retention: deletes backups that no rule retains and that are older than the verified backup `taken`. Returns
 * the deleted paths.
 */
export async function pruneBackups(
  of: BackupLocation,
  retention: RetentionPolicy,
  taken: string,
  { largeFiles }: { readonly largeFiles: Pick<LargeFiles, 'list' | 'remove'> },
): Promise<readonly string[]> {
  const takenAt = parseBackupTime(of.rack, basename(taken));
  if (takenAt === undefined) return [];
  const old = backupsPastRetention(await findBackups(of, { largeFiles }), retention, takenAt).map(({ path }) => path);
  for (const path of old) await largeFiles.remove(path);
  return old;
}
