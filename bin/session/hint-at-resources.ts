import { join, resolve } from 'node:path';
import { printLines } from './printing/print-lines.ts';
import type { World } from './world.ts';

/**
 * Says so when a `kustomization.yaml` of the operator's own does not name a folder that was written beside it. Without such a file
 * Flux takes every folder that has one.
 */
export async function hintAtResources(
  to: string,
  folder: string,
  world: Pick<World, 'files' | 'workingDirectory' | 'out' | 'env'>,
): Promise<void> {
  if (!(await lacksResource(to, folder, world))) return;
  printLines(world, [`${join(to, 'kustomization.yaml')} does not name it yet: add \`- ${folder}\` to its resources.`]);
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
