import { execFile } from 'node:child_process';
import { mkdir, mkdtemp, readdir, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { excludedDirectories, isExcludedPackage } from './debian-tools.ts';

const execute = promisify(execFile);
/** The timeout keeps a stalled download from blocking the build forever. */
const execLimits = { timeout: 600_000, maxBuffer: 16 * 1024 * 1024 };

/**
 * Unpacks Debian packages and their dependencies into a root filesystem. No maintainer script runs, so neither root nor
 * a container engine is needed. Packages come from this host's mirror, and apt verifies them against the signed index.
 * `architecture` selects another one than the host's. Returns each package's name and version.
 */
export async function unpackDebian(
  packages: readonly string[],
  root: string,
  architecture?: string,
): Promise<readonly string[]> {
  const work = await mkdtemp(join(tmpdir(), 'rackwright-packages-'));
  try {
    const apt = architecture === undefined ? [] : await fetchIndex(architecture, work);
    const all = (await resolveDependencies(packages, work, apt)).filter((name) => !isExcludedPackage(name));
    await execute('apt-get', [...apt, 'download', '-qq', ...all], { ...execLimits, cwd: work });
    for (const name of ['bin', 'sbin', 'lib', 'lib64']) {
      await mkdir(join(root, 'usr', name), { recursive: true });
      await symlink(`usr/${name}`, join(root, name));
    }
    const archives = (await readdir(work)).filter((name) => name.endsWith('.deb')).toSorted();
    for (const archive of archives) await unpack(join(work, archive), root);
    return archives.map((name) => decodeURIComponent(name.replace(/_[^_]+\.deb$/, '')).replace('_', ' '));
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

/** Downloads the package index of an architecture into `work`, and returns the options that make apt use it. */
async function fetchIndex(architecture: string, work: string): Promise<readonly string[]> {
  for (const name of ['lists/partial', 'cache/archives/partial']) await mkdir(join(work, name), { recursive: true });
  const options = [
    `APT::Architecture=${architecture}`,
    `APT::Architectures=${architecture}`,
    `Dir::State::lists=${join(work, 'lists')}`,
    `Dir::Cache=${join(work, 'cache')}`,
    'Dir::State::status=/dev/null',
    'Acquire::Languages=none',
  ].flatMap((one) => ['-o', one]);
  await execute('apt-get', [...options, 'update', '-qq'], execLimits);
  return options;
}

/** Returns the packages with all their dependencies, as for a system with nothing installed. */
async function resolveDependencies(
  packages: readonly string[],
  work: string,
  apt: readonly string[],
): Promise<readonly string[]> {
  const status = join(work, 'status');
  await writeFile(status, '');
  const options = [`Dir::State::status=${status}`, 'APT::Install-Recommends=false', 'Debug::NoLocking=true'];
  const args = [...apt, ...options.flatMap((one) => ['-o', one]), '--print-uris', '-y', 'install', ...packages];
  const { stdout } = await execute('apt-get', args, execLimits);
  return [...stdout.matchAll(/^'\S+' ([^_\s]+)_/gm)].map(([, name = '']) => name);
}

/** Extracts with tar, because `dpkg-deb --extract` would replace the merged-/usr symlinks with directories. */
async function unpack(archive: string, root: string): Promise<void> {
  await execute('sh', ['-c', 'dpkg-deb --fsys-tarfile "$0" > "$0.tar"', archive], execLimits);
  const excludes = excludedDirectories.map((folder) => `--exclude=${folder}`);
  const tarOptions = ['--keep-directory-symlink', '--no-same-owner', ...excludes];
  await execute('tar', ['-x', '-f', `${archive}.tar`, '-C', root, ...tarOptions], execLimits);
}
