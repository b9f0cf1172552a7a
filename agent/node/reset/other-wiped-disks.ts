import { defineFault } from '../../../core/fault.ts';
import type { Disk, TalosObservation } from '../../../core/machines/machine.ts';
import type { Memory } from '../../../core/plan/step.ts';
import { type DiskId, idOf } from '../../../rack/machines/matching/resolve-disk.ts';
import type { SystemVolume } from '../../../talos/index.ts';

const volumeDiskUnknown = defineFault<{ name: string } & SystemVolume>('installer/volume-disk-unknown', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, id, device }) =>
    `A reset of ${name} would wipe ${device}, which holds ${id} and cannot be identified by serial number or WWID`,
  state: () => 'None of its disks was touched.',
  remedy: () => 'Reset the machine with talosctl. Rackwright never wipes a disk that it cannot identify.',
});

export interface WipedDisk {
  readonly disk: Disk;
  readonly id: DiskId;
}

/**
 * Returns the disks other than the install disk that a reset wipes because they hold a system volume. Fault
 * `installer/volume-disk-unknown`.
 */
export function otherWipedDisks(
  name: string,
  { disks, systemDisk }: Pick<TalosObservation, 'disks' | 'systemDisk'>,
  volumes: readonly SystemVolume[],
): readonly WipedDisk[] {
  const wiped = new Map<DiskId, WipedDisk>();
  for (const volume of volumes) {
    const disk = disks.find(
      ({ path, layout = [] }) => path === volume.device || layout.some(({ on }) => `/dev/${on}` === volume.device),
    );
    if (disk !== undefined && disk.name === systemDisk) continue;
    const id = disk === undefined ? undefined : idOf(disk, disks);
    if (disk === undefined || id === undefined) throw volumeDiskUnknown({ name, ...volume });
    wiped.set(id, { disk, id });
  }
  return [...wiped.values()];
}

/** Encodes the approved other disks for the journal record of the reset step. */
export const encodeOtherDisks = (ids: readonly DiskId[]): Memory =>
  ids.length === 0 ? {} : { otherDisks: ids.join('\n') };

export const decodeOtherDisks = (memory: Memory | undefined): readonly DiskId[] =>
  (memory?.['otherDisks']?.split('\n') ?? []) as DiskId[];
