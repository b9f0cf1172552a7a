import { constants } from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import { resolve } from 'node:path';
import { noFile } from '../platform-faults.ts';
import { errorCodeOf } from '../system-error.ts';

/** What a shell passes to be read, `<(…)` and standard input, is a pipe that somebody fills. */
const isGivenByShell = (path: string) => /^\/(dev|proc)\//.test(resolve(path));

/**
 * Opens what is a file. A pipe or device in its place is refused, fault `platform/no-file`: opening one can wait for ever, and
 * what is written there would go to whoever holds the other end.
 */
export async function openFile(path: string, flags: number, mode?: number): Promise<FileHandle> {
  if (isGivenByShell(path) && (flags & (constants.O_WRONLY | constants.O_RDWR)) === 0) return open(path, flags, mode);
  const handle = await open(path, flags | constants.O_NONBLOCK, mode).catch((thrown: unknown) => {
    // A socket, or a pipe from which nobody reads.
    throw errorCodeOf(thrown) === 'ENXIO' ? noFile({ path }) : thrown;
  });
  const about = await handle.stat();
  // Reading or writing a folder is refused by the system, in words that are known.
  if (about.isFile() || about.isDirectory()) return handle;
  await handle.close();
  throw noFile({ path });
}
