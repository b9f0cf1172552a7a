import { constants } from 'node:fs';
import { chmod, copyFile, cp, lstat, mkdir, readdir, rename, rm, writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { bundle } from './bundle.ts';
import { makeWorldReadable } from './make-world-readable.ts';

export interface SetUp {
  /** The command is installed as `PREFIX/bin/rackwright`, its files under `PREFIX/lib/rackwright`. */
  readonly prefix: string;
  /** A unique build ID, used in the directory name. */
  readonly build: string;
}

/**
 * Installs the `rackwright` command with its own copy of Node. Nothing refers to the checkout, which other users may be
 * unable to read. Running processes keep the files that they started with. Returns the path of the command.
 */
export async function setUp({ prefix, build }: SetUp): Promise<string> {
  const builds = join(prefix, 'lib', 'rackwright');
  const home = join(builds, build);
  const createdRoot = await mkdir(join(home, 'node_modules', '@koromix'), { recursive: true });
  await bundle(join(home, 'lib'));
  await copyFile(process.execPath, join(home, 'node'), constants.COPYFILE_FICLONE);
  for (const name of ['package.json', 'LICENSE']) await copyFile(name, join(home, name));
  for (const name of await packagesOfKoffi()) {
    await cp(join('node_modules', name), join(home, 'node_modules', name), { recursive: true });
  }
  await makeWorldReadable(createdRoot ?? home);

  const command = join(prefix, 'bin', 'rackwright');
  const createdBin = await mkdir(join(prefix, 'bin'), { recursive: true });
  if (createdBin !== undefined) await makeWorldReadable(createdBin);
  // Write a new file and rename it, because the existing path may be a link to another user's file.
  await writeFile(`${command}.${build}`, launcher(home), { mode: 0o755, flag: 'wx' });
  await chmod(`${command}.${build}`, 0o755);
  await rename(`${command}.${build}`, command);
  await removeOldBuilds(builds, build);
  return command;
}

/** V8's default young generation costs 90 MiB more on a large rack, and is no faster. */
export const nodeFlags: readonly string[] = ['--max-semi-space-size=16'];

/** Uses `exec`, so that Node keeps the pid that the service manager started and passed its sockets to. */
const launcher = (home: string) => `#!/bin/sh
exec ${quote(join(home, 'node'))} ${nodeFlags.join(' ')} ${quote(join(home, 'lib', 'rackwright.js'))} "$@"
`;

const quote = (path: string) => `'${path.replaceAll("'", `'\\''`)}'`;

/** koffi is optional, and its binary is in a separate package. */
async function packagesOfKoffi(): Promise<readonly string[]> {
  const binaries = await readdir('node_modules/@koromix').catch((): string[] => []);
  return binaries.length === 0 ? [] : ['koffi', ...binaries.map((name) => `@koromix/${name}`)];
}

/** Removes all builds except this one and the previous one, which a running process may still load from. */
async function removeOldBuilds(folder: string, build: string): Promise<void> {
  const others = await Promise.all(
    (await readdir(folder))
      .filter((name) => name !== build)
      .map(async (name) => ({ name, at: (await lstat(join(folder, name))).mtimeMs })),
  );
  for (const { name } of others.toSorted((a, b) => b.at - a.at).slice(1))
    await rm(join(folder, name), { recursive: true, force: true });
}

/** `npm run setup [-- PREFIX]` installs system-wide when run as root, otherwise for the current user. */
if (import.meta.main) {
  if (Number(process.versions.node.split('.')[0]) < 24) {
    console.error(
      `Rackwright requires Node 24, but this is ${process.versions.node}. npm ci installs Node 24 on x64 and arm64.`,
    );
    process.exit(1);
  }
  const isRoot = process.getuid?.() === 0;
  const prefix = resolve(process.argv[2] ?? (isRoot ? '/usr/local' : join(homedir(), '.local')));
  const command = await setUp({ prefix, build: Date.now().toString(36) });
  console.log(`Installed ${command} ${isRoot ? 'for all users' : 'for the current user'}.`);
  if (!(process.env['PATH'] ?? '').split(':').includes(join(prefix, 'bin')))
    console.log(`Add it to your PATH: export PATH="${join(prefix, 'bin')}:$PATH"`);
  if (!isRoot) console.log('To use it with sudo or as another user, install it as root: sudo npm run setup');
}
