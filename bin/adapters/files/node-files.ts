import { constants } from 'node:fs';
import { chmod, type FileHandle, mkdir, open, rename, rm, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { Files, ReadableFile } from '../../../core/ports.ts';
import type { SudoUser } from '../host/find-sudo-user.ts';
import {
  chownToCaller,
  inPinnedDirectory,
  makeDirectoryFor,
  noFollowFlag,
  openToRead,
} from '../host/sudo-file-access.ts';
import { errorCodeOf } from '../system-error.ts';
import { ensureOwnFolder } from './ensure-own-folder.ts';
import { withFileFaults, withLogFaults } from './file-faults.ts';
import { flushDirectory } from './flush-directory.ts';
import { openFile } from './open-file.ts';

/** Read size when streaming a file. */
const streamChunkBytes = 256 * 1024;

/** Windows has access lists instead, and reports the owner's bits for the group and others too. */
const permissionBits = (): number => (process.platform === 'win32' ? 0o700 : 0o777);

const appendFlags = constants.O_WRONLY | constants.O_CREAT | constants.O_APPEND;

/** O_DSYNC (open(2)) makes each write durable when it returns, which saves a separate sync call. */
const durableAppendFlags = appendFlags | constants.O_DSYNC;

/**
 * File access on this host. System errors become the fault `platform/file-failed`. With a `caller`, root acts for that
 * user: new files belong to the user, and links to files that are not theirs are rejected (fault
 * `platform/link-refused`).
 */
export const filesFor = (caller?: SudoUser): Files => ({
  readText: (path) =>
    withFileFaults(path, 'read', () =>
      unlessMissing(async () => {
        const handle = await openToRead(caller, path);
        try {
          return await handle.readFile('utf8');
        } finally {
          await handle.close();
        }
      }),
    ),

  open: (path) =>
    withFileFaults(path, 'read', () =>
      unlessMissing(async () => {
        const handle = await openToRead(caller, path);
        const { size, ino, mtimeNs } = await handle.stat({ bigint: true });
        return readableFile(handle, Number(size), [ino, size, mtimeNs].map((one) => one.toString(36)).join('-'));
      }),
    ),

  mode: (path) =>
    withFileFaults(path, 'inspected', () => unlessMissing(async () => (await stat(path)).mode & permissionBits())),

  makeDirectory: (path, mode) =>
    withFileFaults(path, 'created', async () => {
      if (caller !== undefined) return makeDirectoryFor(caller, path, mode);
      const first = await mkdir(path, { recursive: true, mode });
      if (first !== undefined) await chmod(path, mode);
    }),

  ensureOwn: (directory) =>
    withFileFaults(directory, 'inspected', async () => unlessMissing(() => ensureOwnFolder(directory, caller))),

  appendDurably: (path, text) =>
    withLogFaults(path, 'written', () =>
      inPinnedDirectory(caller, path, async (place) => {
        const { handle, isNew } = await openToAppend(caller, place, appendFlags);
        try {
          await handle.appendFile(text);
          await handle.datasync();
        } finally {
          await handle.close();
        }
        if (isNew) await flushDirectory(dirname(place));
      }),
    ),

  openAppend: (path) =>
    withFileFaults(path, 'written', () =>
      inPinnedDirectory(caller, path, async (place) => {
        const { handle, isNew } = await openToAppend(caller, place, durableAppendFlags);
        if (isNew) await flushDirectory(dirname(place));
        return {
          appendDurably: (text) => withLogFaults(path, 'written', () => appendFlushed(handle, text)),
          close: () => handle.close(),
        };
      }),
    ),

  writeAtomically: (path, content, mode) =>
    withFileFaults(path, 'written', () =>
      inPinnedDirectory(caller, path, async (place) => {
        const tempPath = `${place}.${crypto.randomUUID()}.draft`;
        const handle = await open(tempPath, constants.O_WRONLY | constants.O_CREAT | constants.O_EXCL, 0o600);
        try {
          try {
            await handle.chmod(mode);
            await chownToCaller(caller, handle);
            await handle.writeFile(content);
            await handle.sync();
          } finally {
            await handle.close();
          }
          await rename(tempPath, place);
        } catch (thrown) {
          await rm(tempPath, { force: true });
          throw thrown;
        }
        await flushDirectory(dirname(place));
      }),
    ),

  truncate: (path, sizeBytes) =>
    withLogFaults(path, 'truncated', () =>
      inPinnedDirectory(caller, path, async (place) => {
        const handle = await openFile(place, constants.O_RDWR | noFollowFlag(caller));
        try {
          await chownToCaller(caller, handle);
          await handle.truncate(sizeBytes);
          await handle.sync();
        } finally {
          await handle.close();
        }
      }),
    ),
});

/** File access as the user that runs this process. */
export const nodeFiles: Files = filesFor();

/** Windows has no O_DSYNC. */
async function appendFlushed(handle: FileHandle, text: string): Promise<void> {
  await handle.appendFile(text);
  if (process.platform === 'win32') await handle.datasync();
}

async function openToAppend(caller: SudoUser | undefined, place: string, flags: number) {
  const isNew = (await unlessMissing(() => stat(place))) === undefined;
  const handle = await openFile(place, flags | noFollowFlag(caller), 0o600);
  try {
    await chownToCaller(caller, handle);
  } catch (thrown) {
    await handle.close();
    throw thrown;
  }
  return { handle, isNew };
}

/** Wraps an open file handle of known size and `revision`. */
export function readableFile(
  handle: FileHandle,
  sizeBytes: number,
  revision: string,
  decrypt = (bytes: Uint8Array, _offsetBytes: number): Uint8Array => bytes,
): ReadableFile {
  const read = async (offsetBytes: number, lengthBytes: number, bytes: Uint8Array = new Uint8Array(lengthBytes)) => {
    let filled = 0;
    while (filled < lengthBytes) {
      const { bytesRead } = await handle.read(bytes, filled, lengthBytes - filled, offsetBytes + filled);
      if (bytesRead === 0) break;
      filled += bytesRead;
    }
    return decrypt(bytes.subarray(0, filled), offsetBytes);
  };
  return {
    sizeBytes,
    revision,
    read,
    async *stream(startBytes, endBytes, reused) {
      for (let at = startBytes; at < endBytes; ) {
        const chunk = await read(at, Math.min(reused?.length ?? streamChunkBytes, endBytes - at), reused);
        if (chunk.length === 0) return;
        yield chunk;
        at += chunk.length;
      }
    },
    close: () => handle.close(),
  };
}

async function unlessMissing<T>(effect: () => Promise<T>): Promise<T | undefined> {
  try {
    return await effect();
  } catch (thrown) {
    if (errorCodeOf(thrown) === 'ENOENT') return undefined;
    throw thrown;
  }
}
