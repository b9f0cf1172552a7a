import { open, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { JournalWriter } from '../../../core/journal/journal.ts';
import type { SudoUser } from '../host/find-sudo-user.ts';
import { readBootId, readStartTime } from '../host/node-processes.ts';
import { chownToCaller, pinDirectory } from '../host/sudo-file-access.ts';
import { directoryLocked, fileFailed } from '../platform-faults.ts';
import { errorCodeOf, reasonOf } from '../system-error.ts';
import { ensureOwnFolder } from './ensure-own-folder.ts';
import { withLogFaults } from './file-faults.ts';

export interface DirectoryLock {
  readonly writer: JournalWriter;
  release(): Promise<void>;
}

const lockName = /^writer-(\d+)-(\d+)-([0-9a-f]+)\.lock$/;
const fenceName = /^fence-(\d+)$/;

/**
 * Makes this process the only writer of a directory on this host. Fault `platform/held-by-another` (exit code 5) names
 * the current holder. The lock of a process that has exited is ignored, even after SIGKILL or a power failure.
 * Each process creates a lock file named after its pid, start time and boot ID, so that a reused pid is not mistaken
 * for it. If it then finds the file of another live process, it removes its own. Two processes that start together may
 * both back off, but never both proceed, and no process removes another's valid lock.
 * Liveness is only visible on the same host and outside containers. Each writer therefore also takes the next fence
 * number, by creating a file exclusively, and is current only while no higher number exists.
 */
export async function lockDirectory(directory: string, caller?: SudoUser): Promise<DirectoryLock> {
  const folder = await withLogFaults(directory, 'used', () => pinDirectory(caller, directory));
  try {
    await withLogFaults(directory, 'used', () => ensureOwnFolder(directory, caller));
    const lock = await lockFolder(folder.place, directory, caller);
    return {
      ...lock,
      async release() {
        await lock.release();
        await folder.close();
      },
    };
  } catch (thrown) {
    await folder.close();
    throw thrown;
  }
}

/** `place` is a path to `directory` that cannot be redirected. */
async function lockFolder(place: string, directory: string, caller: SudoUser | undefined): Promise<DirectoryLock> {
  const boot = await readBootId();
  const own = `writer-${process.pid}-${await readStartTime(process.pid)}-${boot}.lock`;
  const path = join(place, own);
  try {
    await createMarker(path, caller);
  } catch (cause) {
    if (await exists(place, own)) throw directoryLocked({ directory, pid: process.pid }, { cause });
    throw fileFailed({ path: join(directory, own), verb: 'created', reason: reasonOf(cause) }, { cause });
  }
  const release = () => rm(path, { force: true });
  for (const { name, pid, isAlive } of await listLocks(place, boot)) {
    if (name === own) continue;
    if (isAlive) {
      await release();
      throw directoryLocked({ directory, pid });
    }
    await rm(join(place, name), { force: true });
  }
  try {
    return { release, writer: await takeFence(place, caller) };
  } catch (cause) {
    await release();
    throw fileFailed({ path: join(directory, 'fence'), verb: 'created', reason: reasonOf(cause) }, { cause });
  }
}

/** Returns the pid of the directory's current writer, or `undefined` if there is none. Read-only. */
export async function findLockHolder(directory: string): Promise<number | undefined> {
  return (await listLocks(directory, await readBootId())).find(({ isAlive }) => isAlive)?.pid;
}

async function listLocks(directory: string, boot: string): Promise<{ name: string; pid: number; isAlive: boolean }[]> {
  const names = await readdir(directory).catch((): string[] => []);
  const locks = await Promise.all(
    names.map(async (name) => {
      const [, pid, startTime, bootOfHolder] = lockName.exec(name) ?? [];
      if (pid === undefined) return [];
      const isAlive = bootOfHolder === boot && (await readStartTime(Number(pid))) === startTime;
      return [{ name, pid: Number(pid), isAlive }];
    }),
  );
  return locks.flat();
}

/** Takes the directory's next fence number, which is unique and higher than all earlier ones. */
async function takeFence(directory: string, caller: SudoUser | undefined): Promise<JournalWriter> {
  const fences = async () =>
    (await readdir(directory)).flatMap((name) => {
      const [, number] = fenceName.exec(name) ?? [];
      return number === undefined ? [] : [Number(number)];
    });
  const takeAbove = async (floor: number): Promise<number> => {
    for (let number = Math.max(floor, ...(await fences())) + 1; ; number++) {
      try {
        await createMarker(join(directory, `fence-${number}`), caller);
        for (const old of await fences()) if (old < number) await rm(join(directory, `fence-${old}`), { force: true });
        return number;
      } catch (thrown) {
        if (errorCodeOf(thrown) !== 'EEXIST') throw thrown;
      }
    }
  };
  let own = await takeAbove(0);
  return {
    fence: () => own,
    isCurrent: async () => Math.max(0, ...(await fences())) === own,
    async raise(atLeast) {
      if (own < atLeast) own = await takeAbove(atLeast - 1);
    },
  };
}

/** Creates an empty marker file exclusively. */
async function createMarker(path: string, caller: SudoUser | undefined): Promise<void> {
  const handle = await open(path, 'wx', 0o600);
  try {
    await chownToCaller(caller, handle);
  } finally {
    await handle.close();
  }
}

async function exists(directory: string, name: string): Promise<boolean> {
  return (await readdir(directory).catch((): string[] => [])).includes(name);
}
