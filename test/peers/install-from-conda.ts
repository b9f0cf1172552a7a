import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, rename, rm } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { promisify } from 'node:util';

/** Downloads a conda-forge package once, and returns its prefix. Only dynamically linked programs need `withLibraries`. Needs micromamba. */
export async function installFromConda(
  name: string,
  version: string,
  label = name,
  withLibraries = false,
): Promise<string> {
  const folder = resolve('test/peers/.cache', `${label}-${version}`);
  if (existsSync(folder)) return folder;
  const unfinished = `${folder}.${process.pid}`;
  await mkdir(dirname(folder), { recursive: true });
  const flags = [
    '--yes',
    '--quiet',
    ...(withLibraries ? [] : ['--no-deps']),
    '--override-channels',
    '--channel=conda-forge',
  ];
  await promisify(execFile)('micromamba', ['create', ...flags, '-p', unfinished, `${name}=${version}`]);
  // Another test may have finished the download first.
  await rename(unfinished, folder).catch(() => rm(unfinished, { recursive: true }));
  return folder;
}
