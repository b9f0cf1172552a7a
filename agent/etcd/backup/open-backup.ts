import { defineFault } from '../../../core/fault.ts';
import type { Files } from '../../../core/ports.ts';
import { decryptStream } from '../../../talos/index.ts';

const backupMissing = defineFault<{ path: string }>('agent/backup-missing', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path }) => `Backup ${path} not found`,
  state: () => 'Nothing was read.',
  remedy: () => 'List the available backups with rackwright backup list.',
});

/** Streams the decrypted snapshot from a backup. Faults: `agent/backup-missing`, `talos/secrets-locked`. */
export async function* openBackup(
  path: string,
  identities: readonly string[],
  files: Pick<Files, 'open'>,
): AsyncGenerator<Uint8Array, void, undefined> {
  const encrypted = await files.open(path);
  if (encrypted === undefined) throw backupMissing({ path });
  try {
    yield* decryptStream(encrypted.stream(0, encrypted.sizeBytes), identities.join('\n'));
  } finally {
    await encrypted.close();
  }
}
