import { mkdir, mkdtemp, readdir, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { runCommand } from './run-command.ts';

export type Architecture = 'amd64' | 'arm64';

const cache = join(import.meta.dirname, '.cache');
const ready = new Map<Architecture, Promise<Record<string, string>>>();

/**
 * Downloads a Debian package from the host's mirror, caches it unpacked, and returns its folder. Packages of a foreign
 * architecture use separate apt lists; nothing is installed.
 */
export async function debianPackage(name: string, architecture: Architecture): Promise<string> {
  const folder = join(cache, architecture, name);
  if ((await namesIn(folder)).length > 0) return folder;
  const env = await aptFor(architecture);
  await mkdir(join(cache, architecture), { recursive: true });
  const work = await mkdtemp(`${folder}.unpacking-`);
  await runCommand('apt-get', ['download', name], work, env);
  const archive = (await readdir(work)).find((one) => one.endsWith('.deb'));
  if (archive === undefined) throw new Error(`apt-get download ${name} left no package`);
  await runCommand('dpkg-deb', ['--extract', archive, 'content'], work);
  await rename(join(work, 'content'), folder).catch((thrown: unknown) => {
    // A suite that runs at the same time has cached it first.
    if ((thrown as NodeJS.ErrnoException).code !== 'ENOTEMPTY') throw thrown;
  });
  await rm(work, { recursive: true });
  return folder;
}

/** Path of a Debian cloud kernel. */
export async function linuxKernel(architecture: Architecture): Promise<string> {
  const boot = join(await linuxImage(architecture), 'boot');
  const kernel = (await readdir(boot)).find((name) => name.startsWith('vmlinuz-'));
  if (kernel === undefined) throw new Error(`${boot} holds no kernel`);
  return join(boot, kernel);
}

/** Paths of the named modules of that kernel. Built-in modules are omitted. */
export async function linuxModules(
  architecture: Architecture,
  names: readonly string[],
): Promise<readonly (readonly [name: string, path: string])[]> {
  const folder = join(await linuxImage(architecture), 'lib', 'modules');
  const all = await readdir(folder, { recursive: true });
  return names.flatMap((name) => {
    const path = all.find((one) => one.endsWith(`/${name}.ko`));
    return path === undefined ? [] : [[name, join(folder, path)] as const];
  });
}

/** The folder of the unpacked kernel package. */
async function linuxImage(architecture: Architecture): Promise<string> {
  const env = await aptFor(architecture);
  const folder = join(cache, architecture);
  const kept = (await namesIn(folder)).find((name) => name.startsWith('linux-image-') && !name.includes('.unpacking'));
  let image = kept;
  if (image === undefined) {
    const relations = await runCommand('apt-cache', ['depends', `linux-image-cloud-${architecture}`], undefined, env);
    image = /Depends: (linux-image-\S+)/.exec(relations)?.[1];
    if (image === undefined) throw new Error(`linux-image-cloud-${architecture} depends on no image:\n${relations}`);
  }
  return debianPackage(image, architecture);
}

/** The environment that points apt at the package lists of an architecture. */
function aptFor(architecture: Architecture): Promise<Record<string, string>> {
  const known = ready.get(architecture) ?? prepareApt(architecture);
  ready.set(architecture, known);
  return known;
}

async function prepareApt(architecture: Architecture): Promise<Record<string, string>> {
  const own = (await runCommand('dpkg', ['--print-architecture'])).trim();
  if (own === architecture) return {};
  const folder = join(cache, architecture, 'apt');
  const env = { APT_CONFIG: join(folder, 'apt.conf') };
  if ((await namesIn(join(folder, 'lists'))).some((name) => name.endsWith('_Packages'))) return env;
  for (const place of ['lists/partial', 'cache/archives/partial'])
    await mkdir(join(folder, place), { recursive: true });
  await writeFile(
    env.APT_CONFIG,
    [
      `Dir::State::Lists "${folder}/lists";`,
      `Dir::Cache "${folder}/cache";`,
      `APT::Architecture "${architecture}";`,
      `APT::Architectures { "${architecture}"; };`,
      // Only this user needs access to the downloads.
      'APT::Sandbox::User "root";',
      'Acquire::Languages "none";',
      'Acquire::GzipIndexes "false";',
      '',
    ].join('\n'),
  );
  await runCommand('apt-get', ['update', '-qq'], undefined, env);
  return env;
}

const namesIn = (folder: string) => readdir(folder).catch((): string[] => []);
