import { constants } from 'node:fs';
import { type FileHandle, open, readdir, rename, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { LargeFiles } from '../../../core/ports.ts';
import type { SudoUser } from '../host/find-sudo-user.ts';
import { chownToCaller, inPinnedDirectory, noFollowFlag } from '../host/sudo-file-access.ts';
import { errorCodeOf } from '../system-error.ts';
import { withFileFaults } from './file-faults.ts';
import { flushDirectory } from './flush-directory.ts';
import { readableFile } from './node-files.ts';
import { openFile } from './open-file.ts';

const appendFlags = constants.O_WRONLY | constants.O_CREAT | constants.O_APPEND;

/** Streaming file access with the same guarantees as `filesFor`. */
export const largeFilesFor = (caller?: SudoUser): LargeFiles => ({
  append: (path, mode = 0o644) =>
    withFileFaults(path, 'written', () =>
      inPinnedDirectory(caller, path, async (place) => {
        const handle = await openFile(place, appendFlags | noFollowFlag(caller), mode);
        await chownToCaller(caller, handle);
        const { size } = await handle.stat();
        return {
          sizeBytes: size,
          write: (bytes) => withFileFaults(path, 'written', () => writeAll(handle, bytes)),
          close: () =>
            withFileFaults(path, 'written', async () => {
              try {
                await handle.sync();
              } finally {
                await handle.close();
              }
            }),
        };
      }),
    ),

  rename: (from, to) =>
    withFileFaults(to, 'written', () =>
      inPinnedDirectory(caller, from, (source) =>
        inPinnedDirectory(caller, to, async (target) => {
          await rename(source, target);
          await flushDirectory(dirname(target));
        }),
      ),
    ),

  remove: (path) =>
    withFileFaults(path, 'removed', () => inPinnedDirectory(caller, path, (place) => rm(place, { force: true }))),

  list: (folder) =>
    withFileFaults(folder, 'read', async () => {
      try {
        const entries = await readdir(folder, { withFileTypes: true });
        return entries.filter((entry) => entry.isFile()).map(({ name }) => name);
      } catch (thrown) {
        if (errorCodeOf(thrown) === 'ENOENT') return [];
        throw thrown;
      }
    }),

  scratch: (folder, content) => {
    const name = `.${crypto.randomUUID()}`;
    return withFileFaults(folder, 'written', () =>
      inPinnedDirectory(caller, join(folder, name), async (place) => {
        const handle = await open(place, constants.O_RDWR | constants.O_CREAT | constants.O_EXCL, 0o600);
        try {
          await rm(place);
          // Loaded here, because node:crypto slows down the start of every command.
          const cipher = (await import('./throwaway-cipher.ts')).throwawayCipher();
          let sizeBytes = 0;
          for await (const bytes of content) {
            await writeAll(handle, cipher(bytes, sizeBytes));
            sizeBytes += bytes.length;
          }
          return readableFile(handle, sizeBytes, name, cipher);
        } catch (thrown) {
          await handle.close();
          throw thrown;
        }
      }),
    );
  },
});

async function writeAll(handle: FileHandle, bytes: Uint8Array): Promise<void> {
  for (let at = 0; at < bytes.length; ) at += (await handle.write(bytes, at)).bytesWritten;
}

/** Streaming file access as the user that runs this process. */
export const nodeLargeFiles: LargeFiles = largeFilesFor();
