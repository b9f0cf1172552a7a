import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { defineFault } from '../../../core/fault.ts';
import type { World } from '../../session/world.ts';

export const folderUnfit = defineFault<{ folder: string; why: string }>('bin/folder-unfit', {
  kind: 'operator',
  exitCode: 4,
  title: ({ folder, why }) => `${folder} cannot be pushed: ${why}`,
  state: () => 'Nothing was pushed.',
  remedy: () => 'Give --from a folder that has what Flux is to apply, and nothing else.',
});

/** Names of the files that open a cluster. */
const keyFile = /(^|[./])(kubeconfig|talosconfig|age\.key|secrets\.age)$/;

type Disk = Pick<World, 'files' | 'largeFiles' | 'foldersIn'>;

/** All files below a folder by their paths in it, without links and what is hidden. Fault `bin/folder-unfit`. */
export async function readOwnFiles(folder: string, disk: Disk): Promise<ReadonlyMap<string, Uint8Array>> {
  const paths = await pathsIn(folder, disk);
  if (paths.length === 0) throw folderUnfit({ folder, why: 'there is no file in it' });
  const found = new Map<string, Uint8Array>();
  for (const path of paths) {
    if (keyFile.test(path)) throw folderUnfit({ folder, why: `${path} holds keys of a cluster` });
    const file = await disk.files.open(join(folder, path));
    if (file === undefined) throw folderUnfit({ folder, why: `${path} went away meanwhile` });
    try {
      found.set(path, await buffer(file.stream(0, file.sizeBytes)));
    } finally {
      await file.close();
    }
  }
  return found;
}

async function pathsIn(folder: string, disk: Disk): Promise<readonly string[]> {
  const isShown = (name: string) => !name.startsWith('.');
  const paths = (await disk.largeFiles.list(folder)).filter(isShown);
  for (const inner of (await disk.foldersIn(folder)).filter(isShown)) {
    paths.push(...(await pathsIn(join(folder, inner), disk)).map((path) => `${inner}/${path}`));
  }
  return paths;
}
