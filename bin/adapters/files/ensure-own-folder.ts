import { realpath, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { SudoUser } from '../host/find-sudo-user.ts';
import { directoryInsecure } from '../platform-faults.ts';

const worldWritable = 0o002;
/** The sticky bit: only a file's owner may remove it from the directory, as in `/tmp`. */
const sticky = 0o1000;

/**
 * Rejects a directory that another local user could replace or whose contents they could change. Group write access is
 * accepted, because it is granted deliberately. Fault `platform/folder-open`.
 */
export async function ensureOwnFolder(
  directory: string,
  { uid: ownUid }: Pick<SudoUser, 'uid'> = { uid: process.getuid?.() ?? 0 },
): Promise<void> {
  // Windows has access lists, which the mode does not show.
  if (process.platform === 'win32') return;
  const realPath = await realpath(directory);
  const { uid, mode } = await stat(realPath);
  // Root skips the owner check: in a container, mounted directories often belong to another user.
  if (ownUid !== 0 && uid !== ownUid && uid !== 0) {
    const remedy = 'Use a directory that you own.';
    throw directoryInsecure({ directory, why: `it is owned by user ${uid}`, remedy });
  }
  const rejectWorldWritable = (path: string) => {
    const remedy = `Check that everything in it is yours, then run: chmod o-w ${path}`;
    throw directoryInsecure({ directory, why: `${path} is world-writable`, remedy });
  };
  if ((mode & worldWritable) !== 0) rejectWorldWritable(realPath);
  for (let path = dirname(realPath); path !== '/'; path = dirname(path)) {
    const parent = await stat(path);
    if ((parent.mode & worldWritable) !== 0 && (parent.mode & sticky) === 0) rejectWorldWritable(path);
  }
}
