import { constants } from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import { resolve } from 'node:path';
import { notRegularFile } from '../platform-faults.ts';
import { errorCodeOf } from '../system-error.ts';

/** Process substitution (`<(…)`) and standard input are pipes that the user passed deliberately. */
const isShellPipe = (path: string) => /^\/(dev|proc)\//.test(resolve(path));

/**
 * Opens a regular file. Rejects a pipe or device with fault `platform/no-file`, because opening one can block forever
 * and written data would go to the process at the other end.
 */
export async function openFile(path: string, flags: number, mode?: number): Promise<FileHandle> {
  if (isShellPipe(path) && (flags & (constants.O_WRONLY | constants.O_RDWR)) === 0) return open(path, flags, mode);
  const handle = await open(path, flags | constants.O_NONBLOCK, mode).catch((thrown: unknown) => {
    // ENXIO: a socket, or a pipe without a reader.
    throw errorCodeOf(thrown) === 'ENXIO' ? notRegularFile({ path }) : thrown;
  });
  const stats = await handle.stat();
  // Directories pass, so that reading or writing one fails with the familiar EISDIR.
  if (stats.isFile() || stats.isDirectory()) return handle;
  await handle.close();
  throw notRegularFile({ path });
}
