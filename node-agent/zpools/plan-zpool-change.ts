import type { NodePool } from '../../core/node-agent/protocol.ts';
import { vdevsOf } from '../../core/storage/vdevs.ts';
import { type BlockDevice, deviceStack } from '../reading/block-device.ts';
import type { ZpoolLeaf } from './read-zpool.ts';

export interface ZpoolChange {
  readonly taken: readonly BlockDevice[];
  readonly given: readonly BlockDevice[];
  /** The GUIDs of its failed disks. */
  readonly dead: readonly string[];
  /** Argument lists for `zpool`. None uses force. */
  readonly commands: readonly (readonly string[])[];
  readonly obstacles: readonly string[];
}

/**
 * Plans the changes that make a ZFS pool use exactly the `wanted` disks. New disks replace failed or unwanted ones, or
 * else are added.
 */
export function planZpoolChange(
  { group, mirror = false }: NodePool,
  leaves: readonly ZpoolLeaf[],
  { disks, wanted }: Readonly<Record<'disks' | 'wanted', readonly BlockDevice[]>>,
): ZpoolChange {
  const holds = (disk: BlockDevice, { device }: ZpoolLeaf) => deviceStack(disk).some(({ name }) => name === device);
  const taken = wanted.filter((disk) => !leaves.some((leaf) => holds(disk, leaf)));
  const leaving = leaves.filter((leaf) => !wanted.some((disk) => holds(disk, leaf)));
  const waiting = leaving.filter(({ within }) => within !== 'replacing');
  const paths = taken.map(({ path }) => path);
  const isGrowing = leaving.length === 0 && taken.length > 0;
  const sizes = new Set(taken.map(({ sizeBytes }) => sizeBytes));
  const replacing = leaves.filter(({ within }) => within === 'replacing');
  const refusals: readonly (readonly [boolean, string])[] = [
    [leaves.length === 0, 'does not report its disks'],
    [
      leaves.some((leaf) => leaf.device !== undefined && !disks.some((disk) => holds(disk, leaf))),
      'uses a disk that the kernel does not list: run zpool scrub so that ZFS notices',
    ],
    [leaving.some(({ within }) => within === 'spare'), 'has an active spare: release it with zpool detach'],
    [
      replacing.some((leaf, at) => leaving.includes(leaf) !== (at % 2 === 0)),
      'has a disk replacement in progress that differs from the rack file: wait, or cancel it with zpool detach',
    ],
    [
      taken.length < waiting.length,
      `needs a new disk for each failed or removed one: ${waiting.length} needed, ${taken.length} found`,
    ],
    // Adding a vdev is permanent, so do not guess which disk is a replacement and which an addition.
    [leaving.length > 0 && taken.length > waiting.length, 'cannot add disks while replacing one'],
    [
      isGrowing && mirror && (taken.length % 2 === 1 || sizes.size > 1),
      'can grow only by pairs of disks of equal size',
    ],
  ];
  return {
    taken,
    given: disks.filter((disk) => leaving.some((leaf) => holds(disk, leaf))),
    dead: leaving.filter(({ device }) => device === undefined).map(({ id }) => id),
    commands: isGrowing
      ? [['add', group, ...vdevsOf(paths, mirror)]]
      : waiting.map(({ id }, at) => ['replace', group, id, ...paths.slice(at, at + 1)]),
    obstacles: refusals.flatMap(([isSo, why]) => (isSo ? [`${group} ${why}`] : [])),
  };
}
