import type { Files } from '../../../core/ports.ts';
import { openSecrets, sealSecrets } from '../../../talos/index.ts';
import { ensureIdentity, readIdentities, readPrivate } from './age-identities.ts';
import { identityMissing } from './secrets-faults.ts';

/** An encrypted file of a rack, and the age key file that decrypts it. */
export interface SealedPlace {
  readonly path: string;
  readonly identityPath: string;
}

/**
 * Decrypts and parses a JSON file; `undefined` if it is missing. Throws the same faults as reading the cluster secrets.
 */
export async function readSealed(
  { path, identityPath }: SealedPlace,
  files: Pick<Files, 'mode' | 'readText'>,
): Promise<unknown> {
  const sealed = await readPrivate(path, files);
  if (sealed === undefined) return undefined;
  const openers = await readIdentities(identityPath, files);
  if (openers.length === 0) throw identityMissing({ path, identityPath });
  return JSON.parse(await openSecrets(sealed, openers.join('\n')));
}

/** Encrypts the content and replaces the file. Generates an identity if there is none. */
export async function writeSealed({ path, identityPath }: SealedPlace, content: unknown, files: Files): Promise<void> {
  const sealer = await ensureIdentity(path, identityPath, files);
  await files.writeAtomically(path, await sealSecrets(JSON.stringify(content), sealer), 0o600);
}
