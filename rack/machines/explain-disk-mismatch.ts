import type { Disk } from '../../core/machines/machine.ts';
import type { DiskSelector } from '../../core/rack-spec/rack-spec.ts';
import { storageDisks } from './matching/resolve-disk.ts';

type MismatchHint = (selector: DiskSelector, disks: readonly Disk[]) => string | undefined;

const pathsOf = (disks: readonly Disk[]) => disks.map(({ path }) => path).join(', ');

/**
 * Likely reasons for a selector to match nothing. Talos reads disks from sysfs, where the SCSI layer (SATA, SAS,
 * virtio-scsi and USB disks) exposes no serial number and only 16 characters of the model.
 */
const mismatchHints: readonly MismatchHint[] = [
  ({ except = [], ...selector }, disks) => {
    const stored = storageDisks([selector], storageDisks(except, disks));
    return stored.length === 0 ? undefined : `It matches ${pathsOf(stored)}, which the rack file reserves for storage.`;
  },
  ({ except = [], slot }, disks) => {
    const bare = disks.filter((disk) => disk.slot === undefined);
    const isRequested = slot !== undefined || except.some((selector) => selector.slot !== undefined);
    return isRequested && bare.length > 0
      ? `The rack file selects by slot, but Talos reports no slot for ${pathsOf(bare)}.`
      : undefined;
  },
  ({ serial }, disks) => {
    const bare = disks.filter((disk) => disk.serial === undefined);
    if (serial === undefined || bare.length === 0 || disks.some((disk) => disk.serial === serial)) return undefined;
    return `Talos reports no serial for ${pathsOf(bare)}: select such a disk by wwid.`;
  },
  ({ model }, disks) => {
    const cut = disks.find((disk) => disk.model !== undefined && disk.model !== model && model?.startsWith(disk.model));
    return cut === undefined ? undefined : `Talos reports the model of ${cut.path} as ${String(cut.model)}.`;
  },
  ({ transport }, disks) => {
    if (transport === undefined || disks.some((disk) => disk.transport === transport)) return undefined;
    return `No disk has transport ${transport}; available: ${[...new Set(disks.map((disk) => disk.transport))].join(', ')}.`;
  },
];

/** Explains why a selector matches none of these disks, and suggests a fix. */
export function explainDiskMismatch(selector: DiskSelector, disks: readonly Disk[]): string {
  const found = mismatchHints.flatMap((clue) => clue(selector, disks) ?? []);
  return found.length === 0 ? 'Select the disk by serial or wwid, as listed here.' : found.join(' ');
}

/** Formats a selector: `wwid naa.5000c500a1b2c3d4`, `transport sata, minSizeGB 900`. */
export const renderDiskSelector = ({ except: _, mirror: __, ...selector }: DiskSelector): string =>
  Object.entries(selector)
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => `${key} ${String(value)}`)
    .join(', ');
