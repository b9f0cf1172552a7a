import { dirname, join, resolve } from 'node:path';
import type { InstanceFolder } from '../../../cluster/index.ts';
import { defineFault, type ExitCode } from '../../../core/fault.ts';
import { warnIfNotInKustomization } from '../kustomization-resources.ts';
import { printLines } from '../printing/print-lines.ts';
import type { World } from '../world.ts';

const manifestExists = defineFault<{ file: string }>('bin/order-there', {
  kind: 'operator',
  exitCode: 4,
  title: ({ file }) => `${file} already exists`,
  state: () => 'The file was not changed, and nothing else was written.',
  remedy: () => 'Edit the existing file, or choose another name.',
});

const tenantMissing = defineFault<{ folder: string }>('bin/tenant-missing', {
  kind: 'operator',
  exitCode: 4,
  title: ({ folder }) => `No tenant found in ${folder}`,
  state: () => 'Nothing was written.',
  remedy: () => 'Create it with `rackwright tenant new`, or point --out at the directory that contains it.',
});

/**
 * Writes a tenant's or service's manifests to the repository, or prints them if no folder is given. Never overwrites.
 */
export async function writeManifests(
  instance: InstanceFolder,
  out: string | undefined,
  world: World,
): Promise<ExitCode> {
  const { folder, files: ordered, within, remarks } = instance;
  if (out === undefined) {
    for (const { path, text } of ordered) world.out.write(`---\n# ${path}\n${text}`);
    return 0;
  }
  const { files, workingDirectory } = world;
  const pathOf = (path: string) => resolve(workingDirectory, out, path);
  if (within !== undefined && (await files.mode(pathOf(`${within}/kustomization.yaml`))) === undefined) {
    throw tenantMissing({ folder: join(out, within) });
  }
  for (const { path } of ordered) {
    if ((await files.mode(pathOf(path))) !== undefined) throw manifestExists({ file: join(out, path) });
  }
  for (const { path, text } of ordered) {
    await files.makeDirectory(dirname(pathOf(path)), 0o755);
    await files.writeAtomically(pathOf(path), text, 0o644);
  }
  printLines(world, [`Wrote ${join(out, folder)}. Commit and push for Flux to reconcile.`, ...remarks]);
  await warnIfNotInKustomization(out, folder, world);
  return 0;
}
