import { resolve } from 'node:path';
import type { World } from '../world.ts';

/** The default rack file, relative to the working directory. */
export const defaultRackFile = 'rack.yaml';

type Reading = Pick<World, 'files' | 'workingDirectory'>;

/** Returns `rack.yaml` if it exists, for commands that also work without a rack file. */
export async function rackFileHere({ files, workingDirectory }: Reading): Promise<string | undefined> {
  return (await files.mode(resolve(workingDirectory, defaultRackFile))) === undefined ? undefined : defaultRackFile;
}

/**
 * Accepts a machine and a rack file in either order. The rack file belongs last, but came first in earlier releases. It
 * is recognized by its name or, failing that, by its `kind`.
 */
export async function machineAndRackFile(
  first: string,
  second: string,
  reading: Reading,
): Promise<readonly [machine: string, rackFile: string]> {
  if (looksLikePath(second)) return [first, second];
  return looksLikePath(first) ? [second, first] : fileAndRackFile(first, second, reading);
}

/** Splits arguments into machine names and an optional trailing rack file. */
export function machinesAndRackFile(
  words: readonly string[],
): readonly [machines: readonly string[], rackFile: string] {
  const last = words.at(-1);
  return last !== undefined && looksLikePath(last) ? [words.slice(0, -1), last] : [words, defaultRackFile];
}

/** Whether an argument is a rack file rather than a machine. */
export const namesRackFile = async (text: string, reading: Reading): Promise<boolean> =>
  looksLikePath(text) || isRackFile(text, reading);

const looksLikePath = (text: string) => /\/|\.(ya?ml|json)$/.test(text);

/** Accepts another file and a rack file in either order. The rack file is recognized by its `kind`. */
export async function fileAndRackFile(
  first: string,
  second: string,
  reading: Reading,
): Promise<readonly [file: string, rackFile: string]> {
  const isSwapped = !(await isRackFile(second, reading)) && (await isRackFile(first, reading));
  return isSwapped ? [second, first] : [first, second];
}

/** Reads only the start of the file, because it may be a bundle of several gigabytes. */
async function isRackFile(path: string, { files, workingDirectory }: Reading): Promise<boolean> {
  // A machine may have the name of a folder.
  const file = await files.open(resolve(workingDirectory, path)).catch((): undefined => undefined);
  if (file === undefined) return false;
  try {
    return /^kind: *['"]?Rack\b/m.test(new TextDecoder().decode(await file.read(0, Math.min(file.sizeBytes, 65_536))));
  } finally {
    await file.close();
  }
}
