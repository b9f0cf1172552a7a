import { faultFrom } from '../../../../core/fault.ts';
import type { Files } from '../../../../core/ports.ts';

/** What is done with a backup once it is there: the drill, and its copy into the bucket. */
type Chore = 'drill' | 'copy';

const pathOf = (chore: Chore, stateDirectory: string) => `${stateDirectory}/${chore}-failed.txt`;

/** Why it failed when it was done last; `undefined` when it went well, or was never done. */
export const recallFailure = async (chore: Chore, stateDirectory: string, files: Pick<Files, 'readText'>) =>
  (await files.readText(pathOf(chore, stateDirectory))) || undefined;

/** Does it, and keeps for `status` that it failed, until it goes well. Being broken off is neither. */
export async function rememberingFailure<Result>(
  chore: Chore,
  { stateDirectory, signal }: { readonly stateDirectory: string; readonly signal: AbortSignal },
  files: Pick<Files, 'readText' | 'writeAtomically'>,
  work: () => Promise<Result>,
): Promise<Result> {
  const keep = (why: string) => files.writeAtomically(pathOf(chore, stateDirectory), why, 0o600);
  const result = await work().catch(async (thrown: unknown) => {
    // A disk that is full must not hide the fault.
    if (!signal.aborted) await keep(faultFrom(thrown).message).catch(() => undefined);
    throw thrown;
  });
  if ((await recallFailure(chore, stateDirectory, files)) !== undefined) await keep('');
  return result;
}
