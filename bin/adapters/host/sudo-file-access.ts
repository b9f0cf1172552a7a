import { constants } from 'node:fs';
import { type FileHandle, mkdir, open, readlink, stat } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { openFile } from '../files/open-file.ts';
import { linkRefused } from '../platform-faults.ts';
import { errorCodeOf } from '../system-error.ts';
import type { SudoUser } from './find-sudo-user.ts';

/**
 * The path of an open descriptor. Root works in directories that the invoking user can change at any time, so a link
 * could lead it to another user's file. Checks therefore apply to what was opened, not to the path.
 */
const descriptorPath = (handle: FileHandle) => `/proc/self/fd/${handle.fd}`;

/**
 * Calls `effect` with a path to the file whose directory can no longer be replaced. Follows links only to the caller's
 * own directories; otherwise fault `platform/link-refused`.
 */
export async function inPinnedDirectory<T>(
  caller: SudoUser | undefined,
  path: string,
  effect: (place: string) => Promise<T>,
): Promise<T> {
  if (caller === undefined) return effect(path);
  const folder = await openFolder(caller, dirname(resolve(path)));
  try {
    return await effect(join(descriptorPath(folder), basename(path)));
  } finally {
    await folder.close();
  }
}

/** Opens a directory. `place` refers to that same directory until `close` is called. */
export async function pinDirectory(caller: SudoUser | undefined, path: string) {
  if (caller === undefined) return { place: path, close: async () => undefined };
  const folder = await openFolder(caller, resolve(path));
  return { place: descriptorPath(folder), close: () => folder.close() };
}

async function openFolder({ uid }: SudoUser, path: string): Promise<FileHandle> {
  const folder = await open(path, constants.O_RDONLY | constants.O_DIRECTORY);
  const isLinked = (await readlink(descriptorPath(folder))) !== path;
  if (!isLinked || (await folder.stat()).uid === uid) return folder;
  await folder.close();
  throw linkRefused({ path });
}

/** The open(2) flag that stops root from writing through a symlink on the caller's behalf. */
export const noFollowFlag = (caller: SudoUser | undefined): number => (caller === undefined ? 0 : constants.O_NOFOLLOW);

/**
 * Changes the owner of a root-owned file to the caller. A file with another hard link may be one that only root may
 * write, and is rejected with fault `platform/link-refused`.
 */
export async function chownToCaller(caller: SudoUser | undefined, handle: FileHandle): Promise<void> {
  if (caller === undefined) return;
  const stats = await handle.stat();
  if (stats.uid !== 0) return;
  if (stats.isFile() && stats.nlink > 1) throw linkRefused({ path: await readlink(descriptorPath(handle)) });
  await handle.chown(caller.uid, caller.gid);
}

/**
 * Opens a file for reading. If a link leads to it, the caller must be able to read it too. Fault
 * `platform/link-refused`.
 */
export async function openToRead(caller: SudoUser | undefined, path: string): Promise<FileHandle> {
  const handle = await openFile(path, constants.O_RDONLY);
  if (caller === undefined) return handle;
  const { mode, uid, gid } = await handle.stat();
  const isTheirs = (mode & 0o004) !== 0 || uid === caller.uid || (gid === caller.gid && (mode & 0o040) !== 0);
  if (isTheirs || (await readlink(descriptorPath(handle))) === resolve(path)) return handle;
  await handle.close();
  throw linkRefused({ path });
}

/** Creates a directory and its missing parents, owned by the caller. */
export async function makeDirectoryFor(caller: SudoUser, path: string, mode: number): Promise<void> {
  const parent = dirname(path);
  if ((await isFolder(parent)) === undefined) await makeDirectoryFor(caller, parent, mode);
  await inPinnedDirectory(caller, path, async (place) => {
    try {
      await mkdir(place, mode);
    } catch (thrown) {
      if (errorCodeOf(thrown) === 'EEXIST' && (await isFolder(path)) === true) return;
      throw thrown;
    }
    const made = await open(place, constants.O_RDONLY | constants.O_DIRECTORY | constants.O_NOFOLLOW);
    try {
      await made.chmod(mode);
      await chownToCaller(caller, made);
    } finally {
      await made.close();
    }
  });
}

async function isFolder(path: string): Promise<boolean | undefined> {
  try {
    return (await stat(path)).isDirectory();
  } catch (thrown) {
    if (errorCodeOf(thrown) === 'ENOENT') return undefined;
    throw thrown;
  }
}
