import { resolve } from 'node:path';
import type { World } from '../world.ts';
import { stateDirectoryOf } from './state-paths.ts';

/**
 * Finds a rack's state directory for commands that need nothing else from the rack file. It avoids a full parse, so it
 * is fast and works while the file is being edited. Throws the faults of `loadRack` if a full parse is needed and
 * fails.
 */
export async function findState(path: string, flags: { readonly state?: string }, world: World): Promise<string> {
  return resolve(
    world.workingDirectory,
    flags.state ?? stateDirectoryOf(await findName(path, flags, world), world.env),
  );
}

/**
 * Finds the rack's name, after which its kubeconfig and talosconfig are named. Throws the same faults as `findState`.
 */
export async function findName(path: string, flags: { readonly state?: string }, world: World): Promise<string> {
  const name = nameIn((await world.files.readText(resolve(world.workingDirectory, path))) ?? '');
  if (name !== undefined) return name;
  const { loadRack } = await import('../rack/load-rack.ts');
  return (await loadRack(path, flags, world)).rackFile.spec.name;
}

/**
 * Extracts the name from a conventionally formatted rack file. An unindented key is a top-level key unless the file
 * uses flow style or has several documents; those cases return `undefined`.
 */
function nameIn(text: string): string | undefined {
  const lines = text.split('\n');
  const isOfKind = lines.some((line) => /^kind: +Rack *(#.*)?$/.test(line));
  const names = lines.filter((line) => line.startsWith('name:'));
  const isPlain = !lines.some((line) => /^(---|\.\.\.|[^\w\s#-])/.test(line));
  const [, name] = /^name: +([a-z][-a-z0-9]{0,61}[a-z0-9]) *(#.*)?$/.exec(names[0] ?? '') ?? [];
  const isText = name !== 'true' && name !== 'false' && name !== 'null';
  return isOfKind && isPlain && isText && names.length === 1 ? name : undefined;
}
