import type { Files } from '../../../core/ports.ts';
import { type EncryptedFile, readEncrypted, writeEncrypted } from './encrypted-file.ts';

/** S3 credentials for the backup bucket. */
export interface BucketCredentials {
  readonly keyId: string;
  readonly secret: string;
}

interface CredentialsLocation {
  readonly stateDirectory: string;
  readonly identityPath: string;
}

const encryptedFileIn = ({ stateDirectory, identityPath }: CredentialsLocation): EncryptedFile => ({
  path: `${stateDirectory}/bucket.age`,
  identityPath,
});

/**
 * Decrypts the stored credentials; `undefined` if there are none. Throws the same faults as reading the cluster
 * secrets.
 */
export const readBucketCredentials = async (
  place: CredentialsLocation,
  files: Pick<Files, 'mode' | 'readText'>,
): Promise<BucketCredentials | undefined> =>
  (await readEncrypted(encryptedFileIn(place), files)) as BucketCredentials | undefined;

/** Encrypts and stores the credentials, replacing any earlier ones. Returns the file path. */
export async function saveBucketCredentials(
  place: CredentialsLocation,
  login: BucketCredentials,
  files: Files,
): Promise<string> {
  const encryptedFile = encryptedFileIn(place);
  await writeEncrypted(encryptedFile, login, files);
  return encryptedFile.path;
}
