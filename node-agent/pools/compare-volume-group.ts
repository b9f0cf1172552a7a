import type { NodePool, PoolDisk } from '../../core/node-agent/protocol.ts';
import { type BlockDevice, deviceStack } from '../reading/block-device.ts';
import type { NodeReading } from '../reading/read-node.ts';

/** The disks that a volume group must add (`taken`) and remove (`given`) to use exactly the desired ones. */
export interface VolumeGroupChange {
  readonly taken: readonly BlockDevice[];
  readonly given: readonly BlockDevice[];
  readonly hasLostDisk: boolean;
  /** A disk is in the volume group, but the thin pool has not been extended onto it. */
  readonly hasIdleDisk: boolean;
  readonly obstacles: readonly string[];
}

/** Compares a volume group with the `wanted` disks. Does not check whether they are empty. */
export function compareVolumeGroup(
  { disks, physical }: Pick<NodeReading, 'disks' | 'physical'>,
  pool: NodePool,
  wanted: readonly BlockDevice[],
): VolumeGroupChange {
  const { group, mirror } = pool;
  const members = physical.filter((one) => one.group === group);
  const isMember = (disk: BlockDevice) =>
    deviceStack(disk).some(({ path }) => members.some((member) => member.path === path));
  const isWanted = (disk: BlockDevice) => wanted.some(({ name }) => name === disk.name);
  const taken = wanted.filter((disk) => !isMember(disk));
  const given = disks.filter((disk) => isMember(disk) && !isWanted(disk));
  const sizeOf = (some: readonly BlockDevice[]) => some.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
  const usesEntireDisk = (disk: BlockDevice) => members.some(({ path }) => path === disk.path);
  const hasLostDisk = members.some(({ isMissing }) => isMissing);
  return {
    ...{ taken, given, hasLostDisk },
    hasIdleDisk: fillsItsGroup(pool) && members.some(({ isUnused }) => isUnused),
    obstacles: [
      ...(members.length === 0 ? [`volume group ${group} does not exist`] : []),
      // Without a mirror the data on that disk is lost, and LVM refuses to change the group.
      ...(hasLostDisk && !mirror ? [`volume group ${group} is missing a disk`] : []),
      ...(hasLostDisk && mirror && given.length > 0
        ? [`cannot remove a disk from ${group} until its mirror is repaired`]
        : []),
      ...given.filter((disk) => !usesEntireDisk(disk)).map(({ path }) => `${group} uses only part of ${path}`),
      // A thin pool fills its group and cannot shrink. If no disk is added, a move may be half done, so LVM decides.
      ...(taken.length > 0 && sizeOf(taken) < sizeOf(given)
        ? [
            `not enough space to move the data off ${given.map(({ path }) => path).join(', ')}: add disks of at least the same size`,
          ]
        : []),
      ...(wanted.length === 0 ? ['a pool needs at least one disk'] : []),
    ],
  };
}

/** Whether the pool is extended to fill its volume group. A mirror cannot grow onto a single larger disk. */
export const fillsItsGroup = ({ kind, mirror = false }: NodePool): boolean => kind === 'lvm-thin' && !mirror;

export const poolDiskOf = ({ path, sizeBytes, serial, wwid }: BlockDevice): PoolDisk => ({
  ...{ path, sizeBytes },
  ...(serial === undefined ? {} : { serial }),
  ...(wwid === undefined ? {} : { wwid }),
});
