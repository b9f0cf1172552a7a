import type { Disk, DiskContent } from '../../../core/machines/machine.ts';
import type { DiskContents, DiskName } from '../../../core/node-agent/protocol.ts';
import type { BlockUsage } from '../../../talos/index.ts';

export interface TalosWipeInput {
  /** The disks to wipe. */
  readonly selected: readonly { readonly name: DiskName; readonly disk: Disk }[];
  /** All disks and arrays of the machine. */
  readonly all: readonly Disk[];
  readonly usage: BlockUsage;
  /** A pool of this cluster may be on the machine, so a volume group or ZFS pool of unknown name may be that one. */
  readonly mayHavePool: boolean;
}

export interface TalosWipe {
  readonly disks: readonly DiskContents[];
  /** Why the disks must not be wiped at all. */
  readonly obstacles: readonly string[];
  /** What Talos cannot remove, or cannot see well enough to rule out harm to other disks. */
  readonly unsupported: readonly string[];
  /** To remove before the wipe: volume groups by name, and md arrays by kernel name. */
  readonly groups: readonly string[];
  readonly arrays: readonly string[];
}

const contentsOf = ({ contents = [] }: Disk): readonly DiskContent[] => contents;
const devicesOf = (disk: Disk): readonly string[] => [disk.name, ...contentsOf(disk).map(({ on }) => on)];
const unique = (names: readonly string[]): readonly string[] => [...new Set(names)];

/** Works out how the Talos API can wipe these disks, with the guards of the node agent. */
export function planTalosWipe(input: TalosWipeInput): TalosWipe {
  const { selected, all, usage } = input;
  const disks = selected.map(({ disk }) => disk);
  const others = all.filter(({ name }) => disks.every((disk) => disk.name !== name));
  const devices = unique(disks.flatMap(devicesOf));
  const groups = usage.groups?.filter((group) => group.devices.some((one) => devices.includes(one))) ?? [];
  const arrays = unique(disks.flatMap(contentsOf).flatMap(({ kind, user }) => (kind === 'md' && user ? user : [])));
  const stacked = [...devices, ...others.filter(({ name }) => arrays.includes(name)).flatMap(devicesOf)];
  return {
    disks: selected.map(({ name, disk }) => describeDisk(name, disk, usage)),
    obstacles: unique([
      ...stacked.flatMap((device) => (usage.busy.has(device) ? `/dev/${device} ${usage.busy.get(device)}` : [])),
      ...groups.flatMap(({ name, devices: members, volumes }) => [
        ...volumes.filter(({ isInUse }) => isInUse).map((volume) => `${name}/${volume.name} is in use`),
        ...members
          .filter((one) => !devices.includes(one))
          .map((one) => `volume group ${name} also uses /dev/${one}, which is not selected`),
      ]),
      ...others.flatMap((other) =>
        contentsOf(other)
          .filter(({ user = '' }) => arrays.includes(user))
          .map(({ user }) => `${user} also uses ${other.path}, which is not selected`),
      ),
    ]),
    unsupported: unique(
      disks.flatMap((disk) =>
        contentsOf(disk).flatMap((content) => whyUnsupported(content, disk, others, input) ?? []),
      ),
    ),
    groups: groups.map(({ name }) => name),
    arrays,
  };
}

function whyUnsupported(
  { kind, on, user }: DiskContent,
  disk: Disk,
  others: readonly Disk[],
  { usage: { groups }, mayHavePool }: TalosWipeInput,
): string | undefined {
  const isInKnownGroup = groups?.some(({ devices }) => devices.includes(on)) === true;
  if (user !== undefined) {
    const array = others.find(({ name }) => name === user);
    const isPlainArray =
      kind === 'md' &&
      array?.contents?.every((one) => one.user === undefined && one.kind !== 'lvm' && one.kind !== 'zfs');
    const isRemovable = groups !== undefined && (isPlainArray || (kind === 'device-mapper' && isInKnownGroup));
    return isRemovable ? undefined : `/dev/${on} is held by ${user}, which this Talos version cannot remove`;
  }
  const isAssembled = kind === 'md' && contentsOf(disk).some((one) => one.on === on && one.user !== undefined);
  if (isInKnownGroup || isAssembled || !['lvm', 'zfs', 'md'].includes(kind)) return undefined;
  if (mayHavePool && kind !== 'md') return `Talos cannot tell whether /dev/${on} (${kind}) belongs to a current pool`;
  const other = others.find(({ contents }) => contents?.some((one) => one.kind === kind) ?? true);
  return (
    other && `Talos cannot tell whether /dev/${on} (${kind}) belongs together with ${other.path}, which is not selected`
  );
}

function describeDisk(name: DiskName, disk: Disk, { groups: all = [] }: BlockUsage): DiskContents {
  const groups = all.filter(({ devices }) => devices.some((one) => devicesOf(disk).includes(one)));
  const uuidOn = (on: string) => disk.layout?.find((volume) => volume.on === on)?.uuid ?? '';
  return {
    name,
    path: disk.path,
    sizeBytes: Number(disk.sizeBytes),
    holds: [
      ...groups.map(
        (group) => `volume group ${group.name} with ${group.volumes.map((one) => one.name).join(', ') || 'no volumes'}`,
      ),
      ...disk.signatures,
    ],
    groups: groups.map((group) => group.name),
    marks: [
      ...groups.map((group) => `volume group ${group.name}`),
      ...contentsOf(disk).map(
        ({ kind, format = kind, on }) => `${format} ${uuidOn(on)} on ${on} of ${Object.values(name).join()}`,
      ),
    ].toSorted(),
  };
}
