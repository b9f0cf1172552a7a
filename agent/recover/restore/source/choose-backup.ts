import { join } from 'node:path';
import type { EtcdSnapshot } from '../../../../cluster/index.ts';
import type { Fault } from '../../../../core/fault.ts';
import type { Clock } from '../../../../core/ports.ts';
import { findBackups, isFutureDated, type StoredBackup } from '../../../etcd/backup/list-backups.ts';
import { type BackupPorts, isCorruption, verifyBackup } from '../../../etcd/backup/verify-backup.ts';

/**
 * Where a restore saves the data of the surviving members. It is separate from the backups, so that it is never taken
 * for the newest backup of a healthy cluster.
 */
export const survivorDirectoryIn = (backupDirectory: string): string => join(backupDirectory, 'survivors');

/** A backup that was just verified. */
export interface VerifiedBackup extends StoredBackup {
  readonly content: EtcdSnapshot;
}

/**
 * Returns the backup or survivor's snapshot with the highest revision, or `undefined` if none is readable. A partitioned member's snapshots
 * can be behind an earlier backup, however many it provided. Backups are therefore read, newest first, until there is
 * one more distinct revision than there are `members`. Only a corrupt backup is passed over, and is reported to `onCorrupt`.
 */
export async function chooseBackup(
  {
    members,
    onCorrupt,
    ...of
  }: Parameters<typeof findBackups>[0] & {
    readonly members: number;
    readonly onCorrupt: (path: string, fault: Fault) => void;
  },
  identities: readonly string[],
  ports: BackupPorts & { readonly clock: Pick<Clock, 'now'> },
): Promise<VerifiedBackup | undefined> {
  const verified: VerifiedBackup[] = [];
  const candidates = [
    ...(await findBackups({ ...of, folder: survivorDirectoryIn(of.folder) }, ports)),
    ...(await findBackups(of, ports)),
  ].toSorted((one, other) => other.takenAt.localeCompare(one.takenAt));
  for (const backup of candidates) {
    const content = await verifyBackup(backup.path, identities, ports).catch((thrown: unknown) => {
      if (!isCorruption(thrown)) throw thrown;
      onCorrupt(backup.path, thrown);
      return undefined;
    });
    if (content !== undefined) verified.push({ ...backup, content });
    const dated = verified.filter((one) => !isFutureDated(one, ports.clock));
    if (new Set(dated.map((one) => one.content.revision)).size > members) break;
  }
  return verified.toSorted((one, other) => other.content.revision - one.content.revision)[0];
}
