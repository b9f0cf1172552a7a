import { encryptStream } from '../../../talos/index.ts';
import { openBackup } from './open-backup.ts';
import type { BackupPorts } from './verify-backup.ts';

/**
 * Encrypts a backup to other recipients. The file is replaced only once all of it was decrypted, so a failure loses
 * nothing. Faults: those of `openBackup`.
 */
export async function rekeyBackup(
  path: string,
  { identities, recipients }: { readonly identities: readonly string[]; readonly recipients: readonly string[] },
  { files, largeFiles }: BackupPorts,
): Promise<void> {
  const draft = `${path}.draft`;
  await largeFiles.remove(draft);
  try {
    const file = await largeFiles.append(draft, 0o600);
    try {
      for await (const piece of encryptStream(openBackup(path, identities, files), recipients)) await file.write(piece);
    } finally {
      await file.close();
    }
    await largeFiles.rename(draft, path);
  } catch (thrown) {
    await largeFiles.remove(draft);
    throw thrown;
  }
}
