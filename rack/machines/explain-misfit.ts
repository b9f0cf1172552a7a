import type { Disk } from '../../core/machines/machine.ts';
import type { DiskSelector } from '../../core/rack-spec/rack-spec.ts';
import { storageDisks } from './choosing/resolve-disk.ts';

type Clue = (selector: DiskSelector, disks: readonly Disk[]) => string | undefined;

const pathsOf = (disks: readonly Disk[]) => disks.map(({ path }) => path).join(', ');

/**
 * What may keep a selector from fitting. Talos reads disks from sysfs, where the SCSI layer, below SATA, SAS, virtio-scsi and
 * USB disks, shows no serial number and 16 characters of the model.
 */
const clues: readonly Clue[] = [
  ({ except = [], ...wish }, disks) => {
    const stored = storageDisks([wish], storageDisks(except, disks));
    return stored.length === 0
      ? undefined
      : `It fits ${pathsOf(stored)}, which storage of the rack file keeps for data.`;
  },
  ({ except = [], slot }, disks) => {
    const bare = disks.filter((disk) => disk.slot === undefined);
    const isAsked = slot !== undefined || except.some((wish) => wish.slot !== undefined);
    return isAsked && bare.length > 0
      ? `The rack file names slots, and Talos shows none of ${pathsOf(bare)}.`
      : undefined;
  },
  ({ serial }, disks) => {
    const bare = disks.filter((disk) => disk.serial === undefined);
    if (serial === undefined || bare.length === 0 || disks.some((disk) => disk.serial === serial)) return undefined;
    return `Talos shows no serial of ${pathsOf(bare)}: name such a disk by its wwid.`;
  },
  ({ model }, disks) => {
    const cut = disks.find((disk) => disk.model !== undefined && disk.model !== model && model?.startsWith(disk.model));
    return cut === undefined ? undefined : `Talos shows the model of ${cut.path} as ${String(cut.model)}.`;
  },
  ({ transport }, disks) => {
    if (transport === undefined || disks.some((disk) => disk.transport === transport)) return undefined;
    return `None is attached by ${transport}, but by ${[...new Set(disks.map((disk) => disk.transport))].join(', ')}.`;
  },
];

/** Why a selector fits none of these disks of a machine, and what would, as far as anybody can tell from here. */
export function explainMisfit(selector: DiskSelector, disks: readonly Disk[]): string {
  const found = clues.flatMap((clue) => clue(selector, disks) ?? []);
  return found.length === 0 ? 'Name the disk by its serial or wwid, as they are shown here.' : found.join(' ');
}

/** A selector in words: `wwid naa.5000c500a1b2c3d4`, `transport sata, minSizeGB 900`. */
export const renderWish = ({ except: _, ...wish }: DiskSelector): string =>
  Object.entries(wish)
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => `${key} ${String(value)}`)
    .join(', ');
