import { execFile } from 'node:child_process';
import { mkdir, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import about from '../../package.json' with { type: 'json' };
import { reproducibleTarOptions } from '../node-image/write-image.ts';
import type { Architecture } from './architectures.ts';

const execute = promisify(execFile);

/** Packs `member` of `folder` as a reproducible tar, compressed if the name of `file` ends in .gz. */
export async function writeArchive(folder: string, member: string, file: string): Promise<void> {
  const compression = file.endsWith('.gz') ? ['--use-compress-program=gzip -n'] : [];
  await execute('tar', ['-c', ...reproducibleTarOptions, ...compression, '-f', file, '-C', folder, member]);
}

/** Packs an assembled tree as a Debian package in `out`, and removes the tree. The package enables no service. */
export async function writeDeb(tree: string, { debian }: Architecture, out: string): Promise<void> {
  const root = `${tree}-deb`;
  await mkdir(join(root, 'DEBIAN'), { recursive: true });
  await rename(tree, join(root, 'usr'));
  const control = {
    Package: 'rackwright',
    Version: about.version,
    Architecture: debian,
    Maintainer: 'The Rackwright authors',
    Depends: 'libc6 (>= 2.28), libstdc++6, libgcc-s1',
    Suggests: 'ipxe, ipmitool, etcd-server, etcd-client',
    Section: 'admin',
    Priority: 'optional',
    Description: about.description,
  };
  const fields = Object.entries(control).map(([key, value]) => `${key}: ${value}\n`);
  await writeFile(join(root, 'DEBIAN/control'), fields.join(''));
  // dpkg-deb clamps all times to this one.
  const env = { ...process.env, SOURCE_DATE_EPOCH: '1' };
  await execute('dpkg-deb', ['--root-owner-group', '-Zgzip', '-z6', '--build', root, out], { env });
  await rm(root, { recursive: true });
}
