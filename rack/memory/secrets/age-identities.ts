import type { Files } from '../../../core/ports.ts';
import { identityMissing, secretsTooOpen } from './secrets-faults.ts';

/** Reads a file that contains secrets. Fault: `installer/secrets-too-open` if other users have access to it. */
export async function readPrivate(file: string, files: Pick<Files, 'mode' | 'readText'>): Promise<string | undefined> {
  const mode = await files.mode(file);
  if (mode !== undefined && (mode & 0o077) !== 0) {
    throw secretsTooOpen({ path: file, mode: `0${(mode & 0o777).toString(8)}` });
  }
  return files.readText(file);
}

/**
 * Reads all identities from an age-keygen or SOPS key file, since only trying shows which one decrypts a file. Empty if
 * the key file is missing.
 */
export async function readIdentities(
  path: string,
  files: Pick<Files, 'mode' | 'readText'>,
): Promise<readonly string[]> {
  return ((await readPrivate(path, files)) ?? '')
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line.startsWith('AGE-SECRET-KEY-'));
}

/**
 * Returns the identity to encrypt `path` with, generating one if the key file is missing. Fault:
 * `installer/identity-missing` if the key file exists without an identity; such a file is never replaced.
 */
export async function ensureIdentity(path: string, identityPath: string, files: Files): Promise<string> {
  const [identity] = await readIdentities(identityPath, files);
  if (identity !== undefined) return identity;
  if ((await files.mode(identityPath)) !== undefined) throw identityMissing({ path, identityPath });
  const { createAgeIdentity } = await import('../../../talos/keys/secrets/encrypt-secrets.ts');
  const made = await createAgeIdentity();
  await files.writeAtomically(identityPath, `${made}\n`, 0o600);
  return made;
}
