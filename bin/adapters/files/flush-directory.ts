import { open } from 'node:fs/promises';

/** Syncs a directory. A new entry survives a power failure only after this. Windows cannot sync a directory. */
export async function flushDirectory(path: string): Promise<void> {
  if (process.platform === 'win32') return;
  const handle = await open(path, 'r');
  try {
    await handle.sync();
  } finally {
    await handle.close();
  }
}
