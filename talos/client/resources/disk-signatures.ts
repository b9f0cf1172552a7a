import type { DiskContent, Leftover } from '../../../core/machines/machine.ts';

/** A volume that Talos discovered: a disk or a partition. */
export interface DiscoveredVolume {
  /** Kernel name. */
  readonly id: string;
  /** Detected format, such as `gpt`, `xfs` or `lvm2-pv`. Empty if Talos detected none. */
  readonly name: string;
  /** Kernel name of the disk that a partition is on. */
  readonly parent?: string;
  readonly partitionLabel?: string;
}

/** A block device as the kernel reports it, whether or not its contents were recognized. */
export interface BlockDevice {
  /** Kernel name. */
  readonly id: string;
  readonly parent?: string;
  /** Devices built on this one, such as device mapper and RAID devices. */
  readonly secondaries: readonly string[];
}

const byName = new Intl.Collator('en', { numeric: true });

/**
 * Lists the contents of a disk, to show the operator before it is wiped. Empty if the disk is blank, `undefined` if it
 * has not been probed. Talos detects only GPT partitions and about a dozen formats, so partitions and holders that only
 * the kernel knows count too: a disk with an old MBR is not blank.
 */
export function diskContentsOf(
  disk: string,
  volumes: readonly DiscoveredVolume[],
  devices: readonly BlockDevice[],
): readonly DiskContent[] | undefined {
  if (!volumes.some(({ id }) => id === disk)) return undefined;
  const wholeDisk = volumes.filter(({ id, name }) => id === disk && name !== '');
  const probed = volumes.filter(({ parent }) => parent === disk);
  const known = new Set(probed.map(({ id }) => id));
  const unprobed = devices
    .filter(({ id, parent }) => parent === disk && !known.has(id))
    .map(({ id }): DiscoveredVolume => ({ id, name: '' }));
  const partitions = [...probed, ...unprobed].sort((a, b) => byName.compare(a.id, b.id));
  const users = devices
    .filter(({ id, parent }) => id === disk || parent === disk)
    .flatMap(({ id, secondaries }) =>
      secondaries.map((user): DiskContent => ({ kind: kindOfHolder(user), on: id, user })),
    );
  return [
    ...wholeDisk.map(({ id, name }): DiskContent => ({ kind: kindOfFormat(name), on: id, format: name })),
    ...partitions.map(
      ({ id, name, partitionLabel }): DiskContent => ({
        kind: kindOfFormat(name),
        on: id,
        ...(name === '' ? {} : { format: name }),
        ...(partitionLabel ? { label: partitionLabel } : {}),
      }),
    ),
    ...users,
  ];
}

/** Describes one content item: `gpt`, `xfs on sda4 (EPHEMERAL)`, `used by md0`. */
export function renderContent(disk: string, { on, format, label, user }: DiskContent): string {
  if (user !== undefined) return on === disk ? `used by ${user}` : `${on} used by ${user}`;
  const words = format ?? 'unknown';
  return on === disk ? words : `${words} on ${on}${label === undefined ? '' : ` (${label})`}`;
}

/** Classifies a format name from go-blockdevice, the Talos prober. Talos 1.14 adds btrfs, MD members and VMFS. */
function kindOfFormat(format: string): DiskContent['kind'] {
  switch (format) {
    case '':
      return 'unknown';
    case 'gpt':
      return 'partition-table';
    case 'lvm2-pv':
      return 'lvm';
    case 'linux_raid_member':
      return 'md';
    case 'zfs':
      return 'zfs';
    case 'bluestore':
      return 'ceph';
    case 'luks':
      return 'luks';
    case 'swap':
      return 'swap';
    case 'talosmeta':
      return 'talos';
    case 'extfs':
    case 'ext2':
    case 'ext3':
    case 'ext4':
    case 'xfs':
    case 'vfat':
    case 'btrfs':
    case 'iso9660':
    case 'squashfs':
    case 'vmfs':
    case 'vmfs_volume_member':
      return 'filesystem';
    default:
      return 'other';
  }
}

/** Classifies a holder device by its kernel name. */
function kindOfHolder(user: string): DiskContent['kind'] {
  if (/^md(\d|_)/.test(user)) return 'md';
  if (/^drbd\d/.test(user)) return 'drbd';
  if (/^dm-\d/.test(user)) return 'device-mapper';
  return 'other';
}

const talosLabels: Readonly<Record<string, Leftover['mayHold']>> = {
  META: 'metadata',
  STATE: 'machine config',
  EPHEMERAL: 'etcd and containers',
  ETCD: 'etcd and containers',
  IMAGECACHE: 'images',
};
/** Labels that other systems use too. CRI, KUBELET and LOG can be separate partitions since Talos 1.14. */
const ambiguousLabels: Readonly<Record<string, Leftover['mayHold']>> = {
  EFI: 'boot files',
  BIOS: 'boot files',
  BOOT: 'boot files',
  CRI: 'images',
  KUBELET: 'user data',
  LOG: 'logs',
};

/**
 * Finds partitions left by a previous Talos install, by their labels. A label that other systems also use counts only
 * if the disk has a Talos-specific one. Contents cannot be read in maintenance mode, so any partition where a control
 * plane stores etcd is assumed to possibly hold etcd data.
 */
export function leftoversOn(disk: string, contents: readonly DiskContent[]): readonly Leftover[] {
  const labelled = contents.flatMap(({ on, label }) => (label === undefined ? [] : [{ on, label }]));
  const isTalos = labelled.some(({ label }) => talosLabels[label] !== undefined);
  return labelled.flatMap(({ on, label }): Leftover[] => {
    const mayHold =
      talosLabels[label] ??
      (isTalos ? ambiguousLabels[label] : undefined) ??
      (/^[ursex]-./.test(label) ? 'user data' : undefined);
    return mayHold === undefined ? [] : [{ disk, partition: on, label, mayHold }];
  });
}
