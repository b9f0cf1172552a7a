import { readdir } from 'node:fs/promises';

/** Names of the folders in a folder; none when it is not there or may not be read. */
export async function foldersIn(directory: string): Promise<readonly string[]> {
  const entries = await readdir(directory, { withFileTypes: true }).catch(() => []);
  return entries.filter((entry) => entry.isDirectory()).map(({ name }) => name);
}
