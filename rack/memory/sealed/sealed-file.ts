import type { Files } from '../../../core/ports.ts';
import { openSecrets, sealSecrets } from '../../../talos/index.ts';
import { ensureIdentity, readIdentities, readPrivate } from './age-identities.ts';
import { identityMissing } from './secrets-faults.ts';

/** A file with secrets of a rack, and the age identities that open it. */
export interface SealedPlace {
  readonly path: string;
  readonly identityPath: string;
}

/** What was sealed there as JSON; `undefined` when nothing was. Faults as of the sealed keys of the cluster. */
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

/** Seals it in the place of what is there. An identity is made when there is none. */
export async function writeSealed({ path, identityPath }: SealedPlace, content: unknown, files: Files): Promise<void> {
  const sealer = await ensureIdentity(path, identityPath, files);
  await files.writeAtomically(path, await sealSecrets(JSON.stringify(content), sealer), 0o600);
}
