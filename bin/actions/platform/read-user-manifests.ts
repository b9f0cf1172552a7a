import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { defineFault } from '../../../core/fault.ts';
import type { World } from '../../session/world.ts';

export const folderNotPushable = defineFault<{ folder: string; why: string }>('bin/folder-unfit', {
  kind: 'operator',
  exitCode: 4,
  title: ({ folder, why }) => `Cannot push ${folder}: ${why}`,
  state: () => 'Nothing was pushed.',
  remedy: () => 'Pass --from a directory that contains only the manifests for Flux to apply.',
});

/** Matches files that hold cluster credentials. */
const credentialsFile = /(^|[./])(kubeconfig|talosconfig|age\.key|secrets\.age)$/;

type Disk = Pick<World, 'files' | 'largeFiles' | 'foldersIn'>;

/** Reads a folder recursively, keyed by relative path. Skips symlinks and hidden files. Throws `bin/folder-unfit`. */
export async function readUserManifests(folder: string, disk: Disk): Promise<ReadonlyMap<string, Uint8Array>> {
  const paths = await pathsIn(folder, disk);
  if (paths.length === 0) throw folderNotPushable({ folder, why: 'the directory is empty' });
  const found = new Map<string, Uint8Array>();
  for (const path of paths) {
    if (credentialsFile.test(path)) throw folderNotPushable({ folder, why: `${path} contains cluster credentials` });
    const file = await disk.files.open(join(folder, path));
    if (file === undefined)
      throw folderNotPushable({ folder, why: `${path} was deleted while the directory was being read` });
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
