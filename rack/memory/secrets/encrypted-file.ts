import type { Files } from '../../../core/ports.ts';
import { decryptSecrets, encryptSecrets } from '../../../talos/index.ts';
import { ensureIdentity, readIdentities, readPrivate } from './age-identities.ts';
import { identityMissing } from './secrets-faults.ts';

/** An encrypted file of a rack, and the age key file that decrypts it. */
export interface EncryptedFile {
  readonly path: string;
  readonly identityPath: string;
}

/**
 * Decrypts and parses a JSON file; `undefined` if it is missing. Throws the same faults as reading the cluster secrets.
 */
export async function readEncrypted(
  { path, identityPath }: EncryptedFile,
  files: Pick<Files, 'mode' | 'readText'>,
): Promise<unknown> {
  const encrypted = await readPrivate(path, files);
  if (encrypted === undefined) return undefined;
  const identities = await readIdentities(identityPath, files);
  if (identities.length === 0) throw identityMissing({ path, identityPath });
  return JSON.parse(await decryptSecrets(encrypted, identities.join('\n')));
}

/** Encrypts the content and replaces the file. Generates an identity if there is none. */
export async function writeEncrypted(
  { path, identityPath }: EncryptedFile,
  content: unknown,
  files: Files,
): Promise<void> {
  const identity = await ensureIdentity(path, identityPath, files);
  await files.writeAtomically(path, await encryptSecrets(JSON.stringify(content), identity), 0o600);
}
