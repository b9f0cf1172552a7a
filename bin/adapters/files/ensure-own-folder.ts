import { realpath, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { Caller } from '../host/find-caller.ts';
import { folderOpen } from '../platform-faults.ts';

const writableByAll = 0o002;
/** In such a folder only the owner of a file may take it away (`/tmp`). */
const sticky = 0o1000;

/**
 * Refuses a folder of which another user of this computer could exchange the content, or which he could exchange as a whole. A group
 * that may write there was given that right by somebody. Fault `platform/folder-open`.
 */
export async function ensureOwnFolder(
  directory: string,
  { uid: ownUid }: Pick<Caller, 'uid'> = { uid: process.getuid?.() ?? 0 },
): Promise<void> {
  const place = await realpath(directory);
  const { uid, mode } = await stat(place);
  // Root is often somebody else's in a container; there is no other one that it could be mistaken for.
  if (ownUid !== 0 && uid !== ownUid && uid !== 0) {
    const remedy = 'Name a folder of your own instead.';
    throw folderOpen({ directory, why: `it belongs to user ${uid}`, remedy });
  }
  const refuseOpen = (path: string) => {
    const remedy = `Look whether all in it is yours, then run: chmod o-w ${path}`;
    throw folderOpen({ directory, why: `all users may write in ${path}`, remedy });
  };
  if ((mode & writableByAll) !== 0) refuseOpen(place);
  for (let path = dirname(place); path !== '/'; path = dirname(path)) {
    const above = await stat(path);
    if ((above.mode & writableByAll) !== 0 && (above.mode & sticky) === 0) refuseOpen(path);
  }
}
