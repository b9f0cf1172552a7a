import { faultFrom } from '../../../../core/fault.ts';
import type { Files } from '../../../../core/ports.ts';

/** A task that follows a backup: the restore test, or the upload to the bucket. */
type BackupTask = 'drill' | 'copy';

const pathOf = (chore: BackupTask, stateDirectory: string) => `${stateDirectory}/${chore}-failed.txt`;

/** Returns the error of the task's last run, or `undefined` if it succeeded or never ran. */
export const readLastFailure = async (chore: BackupTask, stateDirectory: string, files: Pick<Files, 'readText'>) =>
  (await files.readText(pathOf(chore, stateDirectory))) || undefined;

/** Runs the task and records a failure for `status` until it next succeeds. An interruption counts as neither. */
export async function recordingFailure<Result>(
  chore: BackupTask,
  { stateDirectory, signal }: { readonly stateDirectory: string; readonly signal: AbortSignal },
  files: Pick<Files, 'readText' | 'writeAtomically'>,
  work: () => Promise<Result>,
): Promise<Result> {
  const save = (why: string) => files.writeAtomically(pathOf(chore, stateDirectory), why, 0o600);
  const result = await work().catch(async (thrown: unknown) => {
    // A full disk must not hide the original fault.
    if (!signal.aborted) await save(faultFrom(thrown).message).catch(() => undefined);
    throw thrown;
  });
  if ((await readLastFailure(chore, stateDirectory, files)) !== undefined) await save('');
  return result;
}
