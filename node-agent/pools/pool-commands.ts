import type { NodePool } from '../../core/node-agent/protocol.ts';
import { vdevsOf } from '../../core/storage/vdevs.ts';
import type { BlockDevice } from '../reading/block-device.ts';
import { lvmConfig } from '../reading/parse-lvm.ts';
import type { Command } from '../wipe/plan-wipe.ts';

/** Wraps a command to run in the mount namespace of another process. */
export const inMountNamespaceOf = (process: number, command: readonly string[]): Command => [
  'nsenter',
  '--target',
  String(process),
  '--mount',
  '--',
  ...command,
];

/** Runs the `zpool` of the Talos extension, because the ZFS tools must match the kernel module. */
export const zpool = (...args: string[]): Command => inMountNamespaceOf(1, ['/usr/local/sbin/zpool', ...args]);

const lvm = (program: string, ...args: string[]): Command => [program, '--config', lvmConfig, ...args];

/**
 * Returns the commands that create a pool from empty disks. The command that claims the disks is not forced, so it can
 * still refuse.
 */
export function poolCommands(
  { kind, group, volume, mirror }: NodePool,
  disks: readonly Pick<BlockDevice, 'path' | 'sizeBytes'>[],
): readonly Command[] {
  const paths = disks.map(({ path }) => path);
  if (kind === 'zfs') return [zpool('create', '-m', 'none', '-o', 'ashift=12', group, ...vdevsOf(paths, mirror))];
  if (kind === 'lvm') return [lvm('vgcreate', group, ...paths)];
  // The group gets its final name last, so an interrupted run is never mistaken for a finished pool.
  const draft = `${group}_draft`;
  const halfBytes = disks.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0) / 2;
  const thin = mirror
    ? mirroredThinPool(draft, volume, halfBytes)
    : [lvm('lvcreate', '--yes', '--extents', '100%FREE', '--thin', `${draft}/${volume}`)];
  return [lvm('vgcreate', draft, ...paths), ...thin, lvm('vgrename', draft, group)];
}

function mirroredThinPool(group: string, volume: string, bytes: number): readonly Command[] {
  // 64 bytes of metadata per 64 KiB chunk, within the kernel's limits.
  const metadataMiB = Math.min(Math.max(Math.ceil(bytes / 2 ** 30), 4), 15_000);
  const mirrored = (name: string, ...size: string[]) =>
    lvm('lvcreate', '--yes', '--type', 'raid1', '--mirrors', '1', '--name', name, ...size, group);
  return [
    mirrored('metadata', '--size', `${metadataMiB}m`),
    mirrored(volume, '--extents', '100%FREE'),
    // A metadata spare would be on one disk only and would prevent removing that disk when it fails.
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
