import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { cp, mkdir, mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

const execute = promisify(execFile);

interface Lock {
  readonly packages: Readonly<Record<string, { readonly version: string; readonly integrity: string }>>;
}

/**
 * Copies an npm package into `folder`. A package for another architecture is not installed, so it is fetched and verified
 * against package-lock.json.
 */
export async function copyLockedPackage(name: string, folder: string): Promise<void> {
  const installed = `node_modules/${name}`;
  if (existsSync(installed)) return cp(installed, folder, { recursive: true });
  const locked = (JSON.parse(await readFile('package-lock.json', 'utf8')) as Lock).packages[installed];
  if (locked === undefined) throw new Error(`${name} is not in package-lock.json`);
  const work = await mkdtemp(join(tmpdir(), 'rackwright-npm-'));
  try {
    await execute('npm', ['pack', '--ignore-scripts', '--pack-destination', work, `${name}@${locked.version}`]);
    const tarball = join(work, (await readdir(work))[0] ?? '');
    const integrity = `sha512-${createHash('sha512')
      .update(await readFile(tarball))
      .digest('base64')}`;
    if (integrity !== locked.integrity) throw new Error(`${name} does not match its hash in package-lock.json`);
    await mkdir(folder, { recursive: true });
    await execute('tar', ['-x', '--strip-components=1', '--no-same-owner', '-f', tarball, '-C', folder]);
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}
