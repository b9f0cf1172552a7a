import { dirname } from 'node:path';
import type { Files } from '../../../core/ports.ts';
import { ensureIdentity } from '../../../rack/memory/secrets/age-identities.ts';
import type { ClusterSecrets } from '../../../rack/memory/secrets/cluster-secrets.ts';

/**
 * Creates the age key that backups are encrypted to, on a computer that has only a talosconfig. Returns a warning for
 * the operator if it did.
 */
export async function createBackupKey(
  secrets: Pick<ClusterSecrets, 'keys' | 'login'>,
  identityPath: string,
  files: Files,
): Promise<string | undefined> {
  if ((await files.mode(identityPath)) !== undefined) return undefined;
  // The login is known only once the keys have been read.
  await secrets.keys();
  if (secrets.login() === undefined) return undefined;
  await files.makeDirectory(dirname(identityPath), 0o700);
  await ensureIdentity(identityPath, identityPath, files);
  return `Created the age key ${identityPath}. Keep a copy: etcd backups taken on this computer cannot be restored without it.`;
}
