import { mkdir, readdir, readFile, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { RackSnapshot } from '../../../simulator/rack-snapshot.ts';
import type { TestRack } from './start-test-rack.ts';

/** Everything that one `up` left behind, on the rack and on the operator's computer. */
export interface InstallSnapshot {
  /** The number of the rack whose addresses and ports it contains. */
  readonly number: number;
  readonly rack: RackSnapshot;
  /** By relative path, parents first. A directory has no content. The content is Latin-1, which keeps every byte. */
  readonly files: ReadonlyMap<string, { readonly mode: number; readonly content?: string }>;
}

/** Every test rack starts with its own. */
const inputs = new Set(['rack.yaml', 'talos.efi']);

export async function takeSnapshot({ rack, folder }: TestRack, number: number): Promise<InstallSnapshot> {
  const files = new Map<string, { mode: number; content?: string }>();
  for (const path of (await readdir(folder, { recursive: true })).toSorted()) {
    if (inputs.has(path)) continue;
    const stats = await stat(join(folder, path));
    const content = stats.isDirectory() ? {} : { content: await readFile(join(folder, path), 'latin1') };
    files.set(path, { mode: stats.mode & 0o777, ...content });
  }
  return { number, rack: rack.snapshot(), files };
}

export async function restoreSnapshot({ rack, folder }: TestRack, snapshot: InstallSnapshot): Promise<void> {
  for (const [path, { mode, content }] of snapshot.files) {
    if (content === undefined) await mkdir(join(folder, path), { mode });
    else await writeFile(join(folder, path), content, { mode, encoding: 'latin1' });
  }
  await rack.restore(snapshot.rack);
}
