import type { NodePool, PoolDisk } from '../../core/node-agent/protocol.ts';
import { type BlockDevice, takenApart } from '../reading/block-device.ts';
import type { NodeReading } from '../reading/read-node.ts';

/** What makes a volume group lie on exactly the disks that it is to have; nothing when it does. */
export interface Arrangement {
  readonly taken: readonly BlockDevice[];
  readonly given: readonly BlockDevice[];
  readonly hasLostDisk: boolean;
  /** A disk is in the group, and its thin pool has none of that room. */
  readonly hasIdleDisk: boolean;
  readonly obstacles: readonly string[];
}

/** `wanted` are the disks that the group is to have; whether they are empty is not looked at. Pure. */
export function judgeArrangement(
  { disks, physical }: Pick<NodeReading, 'disks' | 'physical'>,
  pool: NodePool,
  wanted: readonly BlockDevice[],
): Arrangement {
  const { group, mirror } = pool;
  const members = physical.filter((one) => one.group === group);
  const isMember = (disk: BlockDevice) =>
    takenApart(disk).some(({ path }) => members.some((member) => member.path === path));
  const isWanted = (disk: BlockDevice) => wanted.some(({ name }) => name === disk.name);
  const taken = wanted.filter((disk) => !isMember(disk));
  const given = disks.filter((disk) => isMember(disk) && !isWanted(disk));
  const sizeOf = (some: readonly BlockDevice[]) => some.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
  const isWhole = (disk: BlockDevice) => members.some(({ path }) => path === disk.path);
  const hasLostDisk = members.some(({ isMissing }) => isMissing);
  return {
    ...{ taken, given, hasLostDisk },
    hasIdleDisk: fillsItsGroup(pool) && members.some(({ isUnused }) => isUnused),
    obstacles: [
      ...(members.length === 0 ? [`there is no volume group ${group}`] : []),
      // What was on it is lost here, and LVM changes nothing in such a group.
      ...(hasLostDisk && !mirror ? [`a disk of ${group} is gone`] : []),
      ...(hasLostDisk && mirror && given.length > 0 ? [`${group} gives no disk back before its mirror is mended`] : []),
      ...given.filter((disk) => !isWhole(disk)).map(({ path }) => `${group} has only a part of ${path}`),
      // A thin pool fills its group, and cannot be made smaller. Where nothing is to be taken a move may be half done: then LVM judges.
      ...(taken.length > 0 && sizeOf(taken) < sizeOf(given)
        ? [
            `what is on ${given.map(({ path }) => path).join(', ')} has no room elsewhere: the pool needs other disks of that size`,
          ]
        : []),
      ...(wanted.length === 0 ? ['a pool needs a disk'] : []),
    ],
  };
}

/** A mirror finds no room on one larger disk. */
export const fillsItsGroup = ({ kind, mirror = false }: NodePool): boolean => kind === 'lvm-thin' && !mirror;

export const poolDiskOf = ({ path, sizeBytes, serial, wwid }: BlockDevice): PoolDisk => ({
  ...{ path, sizeBytes },
  ...(serial === undefined ? {} : { serial }),
  ...(wwid === undefined ? {} : { wwid }),
});
