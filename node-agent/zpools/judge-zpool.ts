import type { NodePool } from '../../core/node-agent/protocol.ts';
import { vdevsOf } from '../../core/storage/vdevs.ts';
import { type BlockDevice, takenApart } from '../reading/block-device.ts';
import type { ZpoolLeaf } from './read-zpool.ts';

export interface ZpoolChange {
  readonly taken: readonly BlockDevice[];
  readonly given: readonly BlockDevice[];
  /** Ids of its disks that are dead. */
  readonly dead: readonly string[];
  /** Words for `zpool`. None is forced. */
  readonly commands: readonly (readonly string[])[];
  readonly obstacles: readonly string[];
}

/** What makes a ZFS pool lie on exactly the `wanted` of these disks: new ones replace those that are dead or not wanted, or else are added. Pure. */
export function judgeZpool(
  { group, mirror = false }: NodePool,
  leaves: readonly ZpoolLeaf[],
  { disks, wanted }: Readonly<Record<'disks' | 'wanted', readonly BlockDevice[]>>,
): ZpoolChange {
  const holds = (disk: BlockDevice, { device }: ZpoolLeaf) => takenApart(disk).some(({ name }) => name === device);
  const taken = wanted.filter((disk) => !leaves.some((leaf) => holds(disk, leaf)));
  const leaving = leaves.filter((leaf) => !wanted.some((disk) => holds(disk, leaf)));
  const waiting = leaving.filter(({ within }) => within !== 'replacing');
  const paths = taken.map(({ path }) => path);
  const isGrowing = leaving.length === 0 && taken.length > 0;
  const sizes = new Set(taken.map(({ sizeBytes }) => sizeBytes));
  const replacing = leaves.filter(({ within }) => within === 'replacing');
  const refusals: readonly (readonly [boolean, string])[] = [
    [leaves.length === 0, 'does not say on which disks it lies'],
    [
      leaves.some((leaf) => leaf.device !== undefined && !disks.some((disk) => holds(disk, leaf))),
      'counts on a disk that the kernel does not show: zpool scrub makes it notice',
    ],
    [leaving.some(({ within }) => within === 'spare'), 'has a spare at work: end that by zpool detach'],
    [
      replacing.some((leaf, at) => leaving.includes(leaf) !== (at % 2 === 0)),
      'is replacing a disk otherwise than the rack file says: wait, or end that by zpool detach',
    ],
    [
      taken.length < waiting.length,
      `needs a new disk for each that is dead or given back: ${waiting.length}, not ${taken.length}`,
    ],
    // What is added stays for ever, so nobody guesses which disk was meant for what.
    [leaving.length > 0 && taken.length > waiting.length, 'takes no further disks while it replaces one'],
    [isGrowing && mirror && (taken.length % 2 === 1 || sizes.size > 1), 'grows by pairs of disks of one size'],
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
