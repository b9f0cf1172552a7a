import { realpath, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { Caller } from '../host/find-caller.ts';
import { folderOpen } from '../platform-faults.ts';

const writableByAll = 0o002;
/** The sticky bit: only a file's owner may remove it from the directory, as in `/tmp`. */
const sticky = 0o1000;

/**
 * Rejects a directory that another local user could replace or whose contents they could change. Group write access is
 * accepted, because it is granted deliberately. Fault `platform/folder-open`.
 */
export async function ensureOwnFolder(
  directory: string,
  { uid: ownUid }: Pick<Caller, 'uid'> = { uid: process.getuid?.() ?? 0 },
): Promise<void> {
  const place = await realpath(directory);
  const { uid, mode } = await stat(place);
  // Root skips the owner check: in a container, mounted directories often belong to another user.
  if (ownUid !== 0 && uid !== ownUid && uid !== 0) {
    const remedy = 'Use a directory that you own.';
    throw folderOpen({ directory, why: `it is owned by user ${uid}`, remedy });
  }
  const refuseOpen = (path: string) => {
    const remedy = `Check that everything in it is yours, then run: chmod o-w ${path}`;
    throw folderOpen({ directory, why: `${path} is world-writable`, remedy });
  };
  if ((mode & writableByAll) !== 0) refuseOpen(place);
  for (let path = dirname(place); path !== '/'; path = dirname(path)) {
    const above = await stat(path);
    if ((above.mode & writableByAll) !== 0 && (above.mode & sticky) === 0) refuseOpen(path);
  }
}
