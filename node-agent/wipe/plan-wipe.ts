import { type BlockDevice, deviceStack } from '../reading/block-device.ts';
import type { DiskReading, NodeReading } from '../reading/read-node.ts';

export interface ProbedDisk extends DiskReading {
  readonly disk: BlockDevice;
}

/** A program with its arguments. */
export type Command = readonly [string, ...string[]];

export type WipeVerdict =
  | { readonly kind: 'possible'; readonly commands: readonly Command[] }
  | { readonly kind: 'refused'; readonly obstacles: readonly string[] };

/**
 * Returns the commands that wipe these disks, or the reasons against it: a disk is in use, or a device on it spans
 * other disks. No command is forced, so the kernel can still refuse.
 */
export function planDiskWipe(reading: NodeReading, disks: readonly ProbedDisk[]): WipeVerdict {
  const obstacles = [
    ...disks.flatMap(({ disk, busy }) => busy.map((name) => describeUse(reading, disk, name))),
    ...spansOtherDisks(reading, disks),
    ...disks.flatMap(({ disk }) =>
      deviceStack(disk)
        .filter((device) => commandFor(device, disk) === undefined)
        .map((device) => `${disk.name} is used by ${device.name}${ownerOf(reading, device)}`),
    ),
  ];
  if (obstacles.length > 0) return { kind: 'refused', obstacles: [...new Set(obstacles)] };
  const parts = disks.flatMap(({ disk }) => deviceStack(disk).map((device) => ({ device, disk })));
  const isFirst = ({ name }: BlockDevice, at: number) => parts.findIndex(({ device }) => device.name === name) === at;
  const commands = parts
    .filter(({ device }, at) => isFirst(device, at))
    // Devices that span several disks are removed before any of those disks is wiped.
    .toSorted((one, other) => Number(isOnDisk(one.device)) - Number(isOnDisk(other.device)))
    .flatMap(({ device, disk }) => [commandFor(device, disk)].filter((command) => command !== undefined));
  return { kind: 'possible', commands };
}

const isOnDisk = ({ type }: BlockDevice) => type === 'disk' || type === 'part';

/**
 * The command that removes a device; `undefined` if it must not be touched. DRBD devices have the type `disk`, and
 * wiping one would wipe it on all nodes.
 */
function commandFor({ name, type, path, mapped }: BlockDevice, disk: BlockDevice): Command | undefined {
  if (name === disk.name || type === 'part') return ['wipefs', '--all', path];
  if (type.startsWith('raid') || type === 'linear') return ['mdadm', '--stop', path];
  // In a container there is no udev to acknowledge the sync cookies.
  if (mapped !== undefined && type !== 'mpath') return ['dmsetup', 'remove', '--noudevsync', mapped];
  return undefined;
}

function describeUse({ mounts, swaps }: NodeReading, disk: BlockDevice, name: string): string {
  const device = deviceStack(disk).find((one) => one.name === name);
  const place = mounts.get(device?.number ?? '');
  const isSwap = swaps.includes(device?.path ?? '');
  const what = place === undefined ? (isSwap ? ' as swap' : '') : `, mounted at ${place}`;
  return `${device?.mapped ?? name} is in use${what}`;
}

function ownerOf({ replicas }: NodeReading, { name, type }: BlockDevice): string {
  const replica = replicas.find(({ minors }) => minors.some((minor) => name === `drbd${minor}`));
  return replica === undefined ? ` (${type})` : `, a replica of ${replica.resource}`;
}

/** Finds volume groups and arrays that also use unselected disks. Wiping one member would destroy them. */
function spansOtherDisks({ disks: all, physical }: NodeReading, disks: readonly ProbedDisk[]): readonly string[] {
  const named = new Set(disks.map(({ disk }) => disk.name));
  const others = all.filter(({ name }) => !named.has(name));
  const mine = new Set(disks.flatMap(({ disk }) => deviceStack(disk)).map(({ name }) => name));
  const groups = new Set(disks.flatMap(({ disk }) => physicalVolumesOn(disk, physical)).map(({ groupId }) => groupId));
  return others.flatMap((other) => [
    ...deviceStack(other)
      .filter(({ name }) => mine.has(name))
      .map(({ name, mapped = name }) => `${mapped} also uses ${other.path}, which is not selected`),
    ...physicalVolumesOn(other, physical)
      .filter(({ groupId }) => groupId !== '' && groups.has(groupId))
      .map(({ group }) => `volume group ${group} also uses ${other.path}, which is not selected`),
  ]);
}

export const physicalVolumesOn = (disk: BlockDevice, physical: NodeReading['physical']): NodeReading['physical'] => {
  const paths = new Set(deviceStack(disk).map(({ path }) => path));
  return physical.filter(({ path }) => paths.has(path));
};
