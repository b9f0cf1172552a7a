import { join, resolve } from 'node:path';
import { printLines } from './printing/print-lines.ts';
import type { World } from './world.ts';

/**
 * Warns if the user's own `kustomization.yaml` does not list a folder that was written next to it. Without that file,
 * Flux includes every folder that has a kustomization.
 */
export async function warnIfNotInKustomization(
  to: string,
  folder: string,
  world: Pick<World, 'files' | 'workingDirectory' | 'out' | 'env'>,
): Promise<void> {
  if (!(await lacksResource(to, folder, world))) return;
  printLines(world, [
    `${join(to, 'kustomization.yaml')} does not include it yet: add \`- ${folder}\` to its resources.`,
  ]);
}

export async function lacksResource(
  to: string,
  folder: string,
  world: Pick<World, 'files' | 'workingDirectory'>,
): Promise<boolean> {
  const own = await world.files.readText(resolve(world.workingDirectory, to, 'kustomization.yaml'));
  const named = own?.split('\n').map((line) => /^\s*- *["']?(?:\.\/)?([^\s"']+?)\/?["']?\s*$/.exec(line)?.[1]);
  return named !== undefined && !named.includes(folder);
}
