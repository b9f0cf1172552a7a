import type { Disk, InstallDisk } from '../../../core/machines/machine.ts';
import type { DiskMatch, DiskSelector } from '../../../core/rack-spec/rack-spec.ts';

export type DiskResolution =
  | { readonly kind: 'one'; readonly disk: InstallDisk; readonly id: DiskId }
  | { readonly kind: 'none'; readonly disks: readonly Disk[] }
  | { readonly kind: 'several'; readonly disks: readonly Disk[] }
  /** The matching disk has no unique serial or WWID, so it cannot be approved. */
  | { readonly kind: 'nameless'; readonly disk: Disk };

/** The disk id that an operator approves: `serial S5XENF0T` or `wwid eui.0025…`. Unique within its machine. */
export type DiskId = string & { readonly __brand: 'DiskId' };

const gigabyte = 1_000_000_000;

/**
 * Resolves a selector to exactly one disk. Never guesses between several and never picks a storage disk. Sizes are in
 * units of 10^9 bytes. A mirror resolves to exactly two disks, with the id of their array.
 */
export function resolveDisk(selector: DiskSelector, disks: readonly Disk[]): DiskResolution {
  const { mirror, except = [] } = selector;
  const first = resolveOneDisk(selector, disks);
  if (mirror === undefined || first.kind !== 'one') return first;
  const second = resolveOneDisk({ ...mirror, except }, disks, first.disk);
  if (second.kind !== 'one') return second;
  return { kind: 'one', disk: { ...first.disk, mirror: second.disk }, id: arrayIdOf([first.id, second.id]) };
}

const arrayIdOf = (members: readonly DiskId[]): DiskId => `RAID of ${members.toSorted().join(' + ')}` as DiskId;

/** Whether the id is this disk's, or that of an array which the disk was a member of. */
export function isCoveredBy(id: string, disk: Disk, disks: readonly Disk[]): boolean {
  const own = systemIdOf(disk, disks);
  return own !== undefined && (own === id || /^RAID of (.*)$/.exec(id)?.[1]?.split(' + ').includes(own) === true);
}

/** The array that the disk is a member of, if it is assembled. */
export const arrayOf = ({ name }: Pick<Disk, 'name'>, disks: readonly Disk[]): Disk | undefined =>
  disks.find(({ array }) => array?.members.includes(name));

function resolveOneDisk(selector: DiskSelector, disks: readonly Disk[], taken?: Disk): DiskResolution {
  const candidates = disks.filter((disk) => !disk.readOnly && disk.transport !== undefined && disk !== taken);
  const { except = [] } = selector;
  // Talos lists a disk before its symlinks, so a disk with an unknown slot may be in any slot.
  const isForStorage = (disk: Disk) =>
    except.some((selector) => matchesDisk(disk.slot === undefined ? { ...selector, slot: undefined } : selector, disk));
  const matching = candidates.filter((disk) => matchesDisk(selector, disk) && !isForStorage(disk));
  const [disk] = matching;
  if (disk === undefined) return { kind: 'none', disks: candidates };
  if (matching.length > 1) return { kind: 'several', disks: matching };
  const id = selector.slot === undefined ? idOf(disk, disks) : systemIdOf(disk, disks);
  return id === undefined ? { kind: 'nameless', disk } : { kind: 'one', disk, id };
}

/** The disks that currently match the storage selectors. An install never writes to them. */
export const storageDisks = (selectors: readonly DiskMatch[], disks: readonly Disk[]): readonly Disk[] =>
  disks.filter((disk) => selectors.some((selector) => matchesDisk(selector, disk)));

/** The selector key that uniquely identifies this disk within its machine; `undefined` if there is none. */
export function uniqueDiskKey(disk: Disk, disks: readonly Disk[]): 'serial' | 'wwid' | undefined {
  const others = disks.filter((other) => other.name !== disk.name);
  return (['serial', 'wwid'] as const).find(
    (key) => disk[key] !== undefined && others.every((other) => other[key] !== disk[key]),
  );
}

/** The id of a disk within its machine; `undefined` if it has no unique serial or WWID. */
export function idOf(disk: Disk, disks: readonly Disk[]): DiskId | undefined {
  const key = uniqueDiskKey(disk, disks);
  return key === undefined ? undefined : (`${key} ${String(disk[key])}` as DiskId);
}

/**
 * Like `idOf`, for a system disk. One that has neither a serial nor a WWID is identified by its slot and size, and an
 * array by its members.
 */
export function systemIdOf(disk: Disk, disks: readonly Disk[]): DiskId | undefined {
  const { serial, wwid, slot, sizeBytes, array } = disk;
  if (array !== undefined) {
    const ids = disks.filter(({ name }) => array.members.includes(name)).flatMap((one) => systemIdOf(one, disks) ?? []);
    return ids.length > 0 && ids.length === array.members.length ? arrayIdOf(ids) : undefined;
  }
  if (serial !== undefined || wwid !== undefined || slot === undefined) return idOf(disk, disks);
  return `slot ${slot} with ${sizeBytes} bytes` as DiskId;
}

function matchesDisk(selector: DiskMatch, disk: Disk): boolean {
  const { serial, wwid, slot, model, transport, minSizeGB, maxSizeGB } = selector;
  return (
    (serial === undefined || disk.serial === serial) &&
    (wwid === undefined || disk.wwid === wwid) &&
    (slot === undefined || disk.slot === slot) &&
    (model === undefined || disk.model === model) &&
    (transport === undefined || disk.transport === transport) &&
    (minSizeGB === undefined || disk.sizeBytes >= BigInt(Math.ceil(minSizeGB * gigabyte))) &&
    (maxSizeGB === undefined || disk.sizeBytes <= BigInt(Math.floor(maxSizeGB * gigabyte)))
  );
}

/** Formats a disk on one line: `/dev/sda SAMSUNG MZQL2 960 GB serial S64FNE0R (gpt, ext4 on sda1)`. */
export function renderDisk(disk: InstallDisk): string {
  const words = [
    disk.path,
    disk.model,
    `${Math.round(Number(disk.sizeBytes) / gigabyte)} GB`,
    disk.serial === undefined ? undefined : `serial ${disk.serial}`,
    disk.serial === undefined && disk.wwid !== undefined ? `wwid ${disk.wwid}` : undefined,
    disk.signatures.length === 0 ? '(nothing recognised)' : `(${disk.signatures.join(', ')})`,
    disk.mirror === undefined ? undefined : `mirrored with ${renderDisk(disk.mirror)}`,
  ];
  return words.filter((word) => word !== undefined).join(' ');
}
