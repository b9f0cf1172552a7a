import { constants } from 'node:fs';
import { type FileHandle, mkdir, open, readlink, stat } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { openFile } from '../files/open-file.ts';
import { linkRefused } from '../platform-faults.ts';
import { errorCodeOf } from '../system-error.ts';
import type { Caller } from './find-caller.ts';

/**
 * Root works in folders that another user can change at any moment, so a link there may lead root to a file that is not
 * theirs. What counts is what was opened, not what a path said before: the system tells it for each descriptor.
 */
const placeOf = (handle: FileHandle) => `/proc/self/fd/${handle.fd}`;

/**
 * Hands `effect` the path of a file to write, in a folder that cannot be exchanged any more. Links to folders of the caller are
 * followed, others are not: fault `platform/link-refused`.
 */
export async function inFolderOf<T>(
  caller: Caller | undefined,
  path: string,
  effect: (place: string) => Promise<T>,
): Promise<T> {
  if (caller === undefined) return effect(path);
  const folder = await openFolder(caller, dirname(resolve(path)));
  try {
    return await effect(join(placeOf(folder), basename(path)));
  } finally {
    await folder.close();
  }
}

/** The folder itself, for as long as the handle is open at `place`. */
export async function holdFolder(caller: Caller | undefined, path: string) {
  if (caller === undefined) return { place: path, close: async () => undefined };
  const folder = await openFolder(caller, resolve(path));
  return { place: placeOf(folder), close: () => folder.close() };
}

async function openFolder({ uid }: Caller, path: string): Promise<FileHandle> {
  const folder = await open(path, constants.O_RDONLY | constants.O_DIRECTORY);
  const isLinked = (await readlink(placeOf(folder))) !== path;
  if (!isLinked || (await folder.stat()).uid === uid) return folder;
  await folder.close();
  throw linkRefused({ path });
}

/** A flag of open(2): what root writes for somebody is no link. */
export const linksOf = (caller: Caller | undefined): number => (caller === undefined ? 0 : constants.O_NOFOLLOW);

/**
 * Gives what root has made to the caller. A file of root with a second name (hard link) may be one that only root may write: fault
 * `platform/link-refused`.
 */
export async function giveTo(caller: Caller | undefined, handle: FileHandle): Promise<void> {
  if (caller === undefined) return;
  const about = await handle.stat();
  if (about.uid !== 0) return;
  if (about.isFile() && about.nlink > 1) throw linkRefused({ path: await readlink(placeOf(handle)) });
  await handle.chown(caller.uid, caller.gid);
}

/** What root reads for the caller through a link has to be readable to them, too. Fault `platform/link-refused`. */
export async function openToRead(caller: Caller | undefined, path: string): Promise<FileHandle> {
  const handle = await openFile(path, constants.O_RDONLY);
  if (caller === undefined) return handle;
  const { mode, uid, gid } = await handle.stat();
  const isTheirs = (mode & 0o004) !== 0 || uid === caller.uid || (gid === caller.gid && (mode & 0o040) !== 0);
  if (isTheirs || (await readlink(placeOf(handle))) === resolve(path)) return handle;
  await handle.close();
  throw linkRefused({ path });
}

/** A folder and those above it, each the caller's when it is made here. */
export async function makeFolderFor(caller: Caller, path: string, mode: number): Promise<void> {
  const above = dirname(path);
  if ((await isFolder(above)) === undefined) await makeFolderFor(caller, above, mode);
  await inFolderOf(caller, path, async (place) => {
    try {
      await mkdir(place, mode);
    } catch (thrown) {
      if (errorCodeOf(thrown) === 'EEXIST' && (await isFolder(path)) === true) return;
      throw thrown;
    }
    const made = await open(place, constants.O_RDONLY | constants.O_DIRECTORY | constants.O_NOFOLLOW);
    try {
      await made.chmod(mode);
      await giveTo(caller, made);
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
