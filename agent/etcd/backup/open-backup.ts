import { defineFault } from '../../../core/fault.ts';
import type { Files, ReadableFile } from '../../../core/ports.ts';
import { decryptStream } from '../../../talos/index.ts';

const backupMissing = defineFault<{ path: string }>('agent/backup-missing', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path }) => `Backup ${path} not found`,
  state: () => 'Nothing was read.',
  remedy: () => 'List the available backups with rackwright backup list.',
});

const backupUnreadable = defineFault<{ path: string; why: string }>('agent/backup-unreadable', {
  kind: 'operator',
  title: ({ path, why }) => `Cannot read backup ${path}: ${why}`,
  state: () => 'Whether it is intact is unknown. No other backup was used in its place.',
  remedy: () => 'Check the disk that holds it. To use an older backup, move this one out of its directory.',
});

/** Keeps an I/O error from being taken for a failure to decrypt. */
async function* chunksOf(file: ReadableFile, path: string): AsyncIterable<Uint8Array> {
  try {
    yield* file.stream(0, file.sizeBytes);
  } catch (cause) {
    throw backupUnreadable({ path, why: cause instanceof Error ? cause.message : String(cause) }, { cause });
  }
}

/** Streams the decrypted snapshot from a backup. Faults: `agent/backup-missing`, `agent/backup-unreadable`, `talos/secrets-locked`. */
export async function* openBackup(
  path: string,
  identities: readonly string[],
  files: Pick<Files, 'open'>,
): AsyncGenerator<Uint8Array, void, undefined> {
  const encrypted = await files.open(path);
  if (encrypted === undefined) throw backupMissing({ path });
  try {
    yield* decryptStream(chunksOf(encrypted, path), identities.join('\n'));
  } finally {
    await encrypted.close();
  }
}
