import type { Files } from '../../../core/ports.ts';
import { readSealed, type SealedPlace, writeSealed } from './sealed-file.ts';

/** S3 credentials for the backup bucket. */
export interface BucketLogin {
  readonly keyId: string;
  readonly secret: string;
}

interface LoginPlace {
  readonly stateDirectory: string;
  readonly identityPath: string;
}

const sealedIn = ({ stateDirectory, identityPath }: LoginPlace): SealedPlace => ({
  path: `${stateDirectory}/bucket.age`,
  identityPath,
});

/**
 * Decrypts the stored credentials; `undefined` if there are none. Throws the same faults as reading the cluster
 * secrets.
 */
export const readBucketLogin = async (
  place: LoginPlace,
  files: Pick<Files, 'mode' | 'readText'>,
): Promise<BucketLogin | undefined> => (await readSealed(sealedIn(place), files)) as BucketLogin | undefined;

/** Encrypts and stores the credentials, replacing any earlier ones. Returns the file path. */
export async function keepBucketLogin(place: LoginPlace, login: BucketLogin, files: Files): Promise<string> {
  const sealed = sealedIn(place);
  await writeSealed(sealed, login, files);
  return sealed.path;
}
