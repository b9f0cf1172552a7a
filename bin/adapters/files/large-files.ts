import { constants } from 'node:fs';
import { type FileHandle, open, readdir, rename, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { LargeFiles } from '../../../core/ports.ts';
import type { Caller } from '../host/find-caller.ts';
import { giveTo, inFolderOf, linksOf } from '../host/work-for-caller.ts';
import { errorCodeOf } from '../system-error.ts';
import { readableFile } from './node-files.ts';
import { openFile } from './open-file.ts';
import { tryFile } from './try-file.ts';

const appending = constants.O_WRONLY | constants.O_CREAT | constants.O_APPEND;

/** Streaming file access with the same guarantees as `filesFor`. */
export const largeFilesFor = (caller?: Caller): LargeFiles => ({
  append: (path, mode = 0o644) =>
    tryFile(path, 'written', () =>
      inFolderOf(caller, path, async (place) => {
        const handle = await openFile(place, appending | linksOf(caller), mode);
        await giveTo(caller, handle);
        const { size } = await handle.stat();
        return {
          sizeBytes: size,
          write: (bytes) => tryFile(path, 'written', () => writeAll(handle, bytes)),
          close: () =>
            tryFile(path, 'written', async () => {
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
    tryFile(to, 'written', () =>
      inFolderOf(caller, from, (source) =>
        inFolderOf(caller, to, async (target) => {
          await rename(source, target);
          const folder = await open(dirname(target), 'r');
          try {
            await folder.sync();
          } finally {
            await folder.close();
          }
        }),
      ),
    ),

  remove: (path) => tryFile(path, 'removed', () => inFolderOf(caller, path, (place) => rm(place, { force: true }))),

  list: (folder) =>
    tryFile(folder, 'read', async () => {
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
    return tryFile(folder, 'written', () =>
      inFolderOf(caller, join(folder, name), async (place) => {
        const handle = await open(place, constants.O_RDWR | constants.O_CREAT | constants.O_EXCL, 0o600);
        try {
          await rm(place);
          let sizeBytes = 0;
          for await (const bytes of content) {
            await writeAll(handle, bytes);
            sizeBytes += bytes.length;
          }
          return readableFile(handle, sizeBytes, name);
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
