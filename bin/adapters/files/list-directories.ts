import { readdir } from 'node:fs/promises';

/** Lists the subdirectories of a directory. Empty if it is missing or unreadable. */
export async function listDirectories(directory: string): Promise<readonly string[]> {
  const entries = await readdir(directory, { withFileTypes: true }).catch(() => []);
  return entries.filter((entry) => entry.isDirectory()).map(({ name }) => name);
}
