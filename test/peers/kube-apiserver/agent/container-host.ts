import { existsSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { nodeFlags } from '../../../../packaging/set-up.ts';
import { type CommandHost, programFolder, shortLived } from '../../../sim/harness/start-test-rack.ts';
import type { Container, PodNode } from './prepare-pod.ts';

/**
 * A place to run the command as this container: as root without capabilities, in a root filesystem that has only
 * programs and the container's mounts. The nodes share one network, so `localhost` is the node's own loopback address.
 */
export async function containerHost({ mounts, isRootReadOnly }: Container, node: PodNode): Promise<CommandHost> {
  const root = join(node.folder, 'rootfs');
  const system = ['/usr', '/bin', '/lib', '/lib64', '/dev', '/proc'].filter((path) => existsSync(path));
  const all = [
    ...system.map((path) => ({ from: path, to: path, isReadOnly: false })),
    { from: programFolder, to: '/program', isReadOnly: false },
    ...mounts,
  ];
  for (const to of ['/etc', '/root', ...all.map((one) => one.to)]) await mkdir(join(root, to), { recursive: true });
  const files = { node: '', 'package.json': '{ "type": "module" }', 'etc/hosts': `${node.address} localhost\n` };
  for (const [name, text] of Object.entries(files)) await writeFile(join(root, name), text);
  const readOnly = (path: string) => `mount -o remount,bind,ro '${path}'`;
  const script = [
    `mount --bind '${root}' '${root}'`,
    `mount --bind '${process.execPath}' '${root}/node'`,
    ...all.flatMap(({ from, to, isReadOnly }) => [
      `mount --rbind '${from}' '${root}${to}'`,
      ...(isReadOnly ? [readOnly(`${root}${to}`)] : []),
    ]),
    ...(isRootReadOnly ? [readOnly(root)] : []),
    `exec unshare --root '${root}' setpriv --bounding-set=-all --inh-caps=-all --no-new-privs "$@"`,
  ].join(' && ');
  const asRoot = process.getuid?.() === 0 ? [] : ['--map-root-user'];
  return {
    launch: ['unshare', '--mount', ...asRoot, 'sh', '-c', script, 'sh', '/node', ...nodeFlags, ...shortLived],
    folder: node.folder,
    programFolder: '/program',
  };
}
