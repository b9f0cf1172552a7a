import { chmod, chown, mkdtemp, rm, statfs } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { InScratchFolder } from '../../../core/ports.ts';
import type { SudoUser } from '../host/find-sudo-user.ts';

/** A tmpfs on Linux, so its contents are never written to disk. */
const tmpfsPath = '/dev/shm';

/**
 * Provides a private temporary directory. Under sudo the invoking user owns it, because child processes run as that
 * user.
 */
export const tempDirectoryFor =
  (caller: SudoUser | undefined): InScratchFolder =>
  async (use) => {
    const hasTmpfs = await statfs(tmpfsPath).then(
      ({ bavail }) => bavail > 0,
      () => false,
    );
    const folder = await mkdtemp(join(hasTmpfs ? tmpfsPath : tmpdir(), 'rackwright-'));
    try {
      await chmod(folder, 0o700);
      if (caller !== undefined) await chown(folder, caller.uid, caller.gid);
      return await use(folder);
    } finally {
      await rm(folder, { recursive: true, force: true });
    }
  };
