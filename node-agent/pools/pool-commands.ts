import type { NodePool } from '../../core/node-agent/protocol.ts';
import { vdevsOf } from '../../core/storage/vdevs.ts';
import type { Command } from '../emptying/judge-emptying.ts';
import type { BlockDevice } from '../reading/block-device.ts';
import { lvmConfig } from '../reading/parse-lvm.ts';

/** A command among the files of another process, in whatever container. */
export const beside = (process: number, command: readonly string[]): Command => [
  'nsenter',
  '--target',
  String(process),
  '--mount',
  '--',
  ...command,
];

/** The tools of ZFS have to fit the module, so those of Talos' extension are taken. */
export const zpool = (...args: string[]): Command => beside(1, ['/usr/local/sbin/zpool', ...args]);

const lvm = (program: string, ...args: string[]): Command => [program, '--config', lvmConfig, ...args];

/** What makes a pool of empty disks. The command that takes the disks is not forced, so that it has the last word. Pure. */
export function poolCommands(
  { kind, group, volume, mirror }: NodePool,
  disks: readonly Pick<BlockDevice, 'path' | 'sizeBytes'>[],
): readonly Command[] {
  const paths = disks.map(({ path }) => path);
  if (kind === 'zfs') return [zpool('create', '-m', 'none', '-o', 'ashift=12', group, ...vdevsOf(paths, mirror))];
  if (kind === 'lvm') return [lvm('vgcreate', group, ...paths)];
  // It gets its name last: what was broken off is never taken for the pool.
  const draft = `${group}_draft`;
  const halfBytes = disks.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0) / 2;
  const thin = mirror
    ? mirroredThinPool(draft, volume, halfBytes)
    : [lvm('lvcreate', '--yes', '--extents', '100%FREE', '--thin', `${draft}/${volume}`)];
  return [lvm('vgcreate', draft, ...paths), ...thin, lvm('vgrename', draft, group)];
}

function mirroredThinPool(group: string, volume: string, bytes: number): readonly Command[] {
  // 64 bytes for each chunk of 64 KiB, within what the kernel takes.
  const metadataMiB = Math.min(Math.max(Math.ceil(bytes / 2 ** 30), 4), 15_000);
  const mirrored = (name: string, ...size: string[]) =>
    lvm('lvcreate', '--yes', '--type', 'raid1', '--mirrors', '1', '--name', name, ...size, group);
  return [
    mirrored('metadata', '--size', `${metadataMiB}m`),
    mirrored(volume, '--extents', '100%FREE'),
    // A spare would lie on one disk only, and keep the group from letting that one go when it dies.
    lvm(
      'lvconvert',
      '--yes',
      '--type',
      'thin-pool',
      '--poolmetadataspare',
      'n',
      '--poolmetadata',
      `${group}/metadata`,
      `${group}/${volume}`,
    ),
  ];
}
