import { type BlockDevice, takenApart } from '../reading/block-device.ts';
import type { DiskReading, NodeReading } from '../reading/read-node.ts';

export interface ReadDisk extends DiskReading {
  readonly disk: BlockDevice;
}

/** A program with its arguments. */
export type Command = readonly [string, ...string[]];

export type EmptyingVerdict =
  | { readonly kind: 'possible'; readonly commands: readonly Command[] }
  | { readonly kind: 'refused'; readonly obstacles: readonly string[] };

/**
 * How these disks are emptied, or what forbids it: somebody uses them now, or what is made of them lies on other disks, too. None of
 * the commands forces anything, so that the kernel has the last word. Pure.
 */
export function judgeEmptying(reading: NodeReading, disks: readonly ReadDisk[]): EmptyingVerdict {
  const obstacles = [
    ...disks.flatMap(({ disk, busy }) => busy.map((name) => whoUses(reading, disk, name))),
    ...sharedWithOthers(reading, disks),
    ...disks.flatMap(({ disk }) =>
      takenApart(disk)
        .filter((device) => commandFor(device, disk) === undefined)
        .map((device) => `${disk.name} is used by ${device.name}${ownerOf(reading, device)}`),
    ),
  ];
  if (obstacles.length > 0) return { kind: 'refused', obstacles: [...new Set(obstacles)] };
  const parts = disks.flatMap(({ disk }) => takenApart(disk).map((device) => ({ device, disk })));
  const isFirst = ({ name }: BlockDevice, at: number) => parts.findIndex(({ device }) => device.name === name) === at;
  const commands = parts
    .filter(({ device }, at) => isFirst(device, at))
    // What is made of several disks goes before the first of them is wiped.
    .toSorted((one, other) => Number(isOnDisk(one.device)) - Number(isOnDisk(other.device)))
    .flatMap(({ device, disk }) => [commandFor(device, disk)].filter((command) => command !== undefined));
  return { kind: 'possible', commands };
}

const isOnDisk = ({ type }: BlockDevice) => type === 'disk' || type === 'part';

/** `undefined` for what is not ours to end: DRBD's devices call themselves disks, and whoever wipes one wipes it on all nodes. */
function commandFor({ name, type, path, mapped }: BlockDevice, disk: BlockDevice): Command | undefined {
  if (name === disk.name || type === 'part') return ['wipefs', '--all', path];
  if (type.startsWith('raid') || type === 'linear') return ['mdadm', '--stop', path];
  // Nobody answers udev's cookies in a container.
  if (mapped !== undefined && type !== 'mpath') return ['dmsetup', 'remove', '--noudevsync', mapped];
  return undefined;
}

function whoUses({ mounts, swaps }: NodeReading, disk: BlockDevice, name: string): string {
  const device = takenApart(disk).find((one) => one.name === name);
  const place = mounts.get(device?.number ?? '');
  const isSwap = swaps.includes(device?.path ?? '');
  const what = place === undefined ? (isSwap ? ' for swapped memory' : '') : `, mounted at ${place}`;
  return `${device?.mapped ?? name} is in use${what}`;
}

function ownerOf({ replicas }: NodeReading, { name, type }: BlockDevice): string {
  const replica = replicas.find(({ minors }) => minors.some((minor) => name === `drbd${minor}`));
  return replica === undefined ? ` (${type})` : `, a copy of ${replica.resource}`;
}

/** A volume group or an array over several disks is lost with each of them. */
function sharedWithOthers({ disks: all, physical }: NodeReading, disks: readonly ReadDisk[]): readonly string[] {
  const named = new Set(disks.map(({ disk }) => disk.name));
  const others = all.filter(({ name }) => !named.has(name));
  const mine = new Set(disks.flatMap(({ disk }) => takenApart(disk)).map(({ name }) => name));
  const groups = new Set(disks.flatMap(({ disk }) => volumesOn(disk, physical)).map(({ groupId }) => groupId));
  return others.flatMap((other) => [
    ...takenApart(other)
      .filter(({ name }) => mine.has(name))
      .map(({ name, mapped = name }) => `${mapped} lies on ${other.path}, too, which is not named`),
    ...volumesOn(other, physical)
      .filter(({ groupId }) => groupId !== '' && groups.has(groupId))
      .map(({ group }) => `the volume group ${group} lies on ${other.path}, too, which is not named`),
  ]);
}

export const volumesOn = (disk: BlockDevice, physical: NodeReading['physical']): NodeReading['physical'] => {
  const paths = new Set(takenApart(disk).map(({ path }) => path));
  return physical.filter(({ path }) => paths.has(path));
};
