import type { Files } from '../../../core/ports.ts';
import { readSealed, type SealedPlace, writeSealed } from './sealed-file.ts';

/** Who may write into the bucket of the backups: an access key of S3. */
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

/** The one that was sealed for a rack; `undefined` when nobody has. Faults as of the sealed keys of the cluster. */
export const readBucketLogin = async (
  place: LoginPlace,
  files: Pick<Files, 'mode' | 'readText'>,
): Promise<BucketLogin | undefined> => (await readSealed(sealedIn(place), files)) as BucketLogin | undefined;

/** Seals it in the place of an older one. Gives where it is. */
export async function keepBucketLogin(place: LoginPlace, login: BucketLogin, files: Files): Promise<string> {
  const sealed = sealedIn(place);
  await writeSealed(sealed, login, files);
  return sealed.path;
}
