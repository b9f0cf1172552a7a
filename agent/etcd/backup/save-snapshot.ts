import { join } from 'node:path';
import type { EtcdSnapshot } from '../../../cluster/index.ts';
import type { Clock } from '../../../core/ports.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { seconds } from '../../../core/values/millis.ts';
import { encryptStream } from '../../../talos/index.ts';
import { backupNameOf } from './backup-name.ts';
import { type BackupPorts, verifyBackup } from './verify-backup.ts';

export interface SnapshotDestination {
  readonly spec: RackSpec;
  /** The rack's age identities. The backup is encrypted to the first, and to the rack file's recipients. */
  readonly identities: readonly [string, ...string[]];
  /** Must already exist. */
  readonly folder: string;
  readonly signal: AbortSignal;
}

/**
 * Encrypts a snapshot while streaming it to disk, then reads it back. The file gets its backup name only after that
 * verification.
 */
export async function saveSnapshot(
  { machine, pieces }: { readonly machine: string; readonly pieces: AsyncIterable<Uint8Array> },
  { spec, identities, folder, signal }: SnapshotDestination,
  ports: BackupPorts & { readonly clock: Clock },
): Promise<EtcdSnapshot & { readonly path: string }> {
  const { largeFiles, clock } = ports;
  const names = await largeFiles.list(folder);
  // Names have one-second resolution: wait if this second's name is taken, even by a backup in progress.
  while (names.some((name) => name.startsWith(backupNameOf(spec.name, clock.now())))) {
    await clock.sleep(seconds(1), signal);
    signal.throwIfAborted();
  }
  const path = join(folder, backupNameOf(spec.name, clock.now()));
  const draft = `${path}.draft`;
  await largeFiles.remove(draft);
  try {
    const file = await largeFiles.append(draft, 0o600);
    try {
      for await (const piece of encryptStream(pieces, [identities[0], ...(spec.secrets?.recipients ?? [])]))
        await file.write(piece);
    } finally {
      await file.close();
    }
    const snapshot = await verifyBackup(draft, identities, ports, `The etcd snapshot from ${machine}`);
    await largeFiles.rename(draft, path);
    return { ...snapshot, path };
  } catch (thrown) {
    await largeFiles.remove(draft);
    throw thrown;
  }
}
