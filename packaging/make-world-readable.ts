import { chmod, lstat, readdir } from 'node:fs/promises';
import { join } from 'node:path';

/** Makes a tree world-readable, regardless of the installing user's umask. */
export async function makeWorldReadable(path: string): Promise<void> {
  const stats = await lstat(path);
  if (stats.isSymbolicLink()) return;
  await chmod(path, stats.isDirectory() || (stats.mode & 0o100) !== 0 ? 0o755 : 0o644);
  if (stats.isDirectory()) for (const name of await readdir(path)) await makeWorldReadable(join(path, name));
}
