import { resolve } from 'node:path';
import type { World } from '../world.ts';
import { ensureStateFormat } from './state-format.ts';
import { stateDirectoryOf } from './state-paths.ts';

/**
 * Finds a rack's state directory for commands that need nothing else from the rack file, so that they work while other
 * keys are invalid. Throws the faults of `loadRack` if the file has no valid name.
 */
export async function findState(path: string, flags: { readonly state?: string }, world: World): Promise<string> {
  const directory = resolve(
    world.workingDirectory,
    flags.state ?? stateDirectoryOf(await findName(path, flags, world), world.env),
  );
  await ensureStateFormat(directory, world.files);
  return directory;
}

/**
 * Finds the rack's name, after which its kubeconfig and talosconfig are named. Throws the same faults as `findState`.
 */
export async function findName(path: string, flags: { readonly state?: string }, world: World): Promise<string> {
  const { loadRack, readRackName } = await import('../rack/load-rack.ts');
  return (await readRackName(path, world)) ?? (await loadRack(path, flags, world)).rackFile.spec.name;
}
