import type { Files } from '../../../core/ports.ts';
import { identityMissing, secretsTooOpen } from './secrets-faults.ts';

/** Reads a file that holds secrets. Fault `installer/secrets-too-open` when others may read it, too. */
export async function readPrivate(file: string, files: Pick<Files, 'mode' | 'readText'>): Promise<string | undefined> {
  const mode = await files.mode(file);
  if (mode !== undefined && (mode & 0o077) !== 0) {
    throw secretsTooOpen({ path: file, mode: `0${(mode & 0o777).toString(8)}` });
  }
  return files.readText(file);
}

/** All identities of a key file of age-keygen or SOPS: which of several opens a file, only trying tells. None when it is not there. */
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
 * The identity that `path` is to be sealed with; made when there is none. Fault `installer/identity-missing` when its file is there and
 * holds none: it is somebody's, and neither used nor replaced.
 */
export async function ensureIdentity(path: string, identityPath: string, files: Files): Promise<string> {
  const [sealer] = await readIdentities(identityPath, files);
  if (sealer !== undefined) return sealer;
  if ((await files.mode(identityPath)) !== undefined) throw identityMissing({ path, identityPath });
  const { createSealIdentity } = await import('../../../talos/keys/secrets/seal-secrets.ts');
  const made = await createSealIdentity();
  await files.writeAtomically(identityPath, `${made}\n`, 0o600);
  return made;
}
