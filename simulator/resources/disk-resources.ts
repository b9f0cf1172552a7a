import type { SimDisk } from '../disk/sim-disk.ts';
import { type NodeResource, resource } from './node-resource.ts';

/** Resources for the disks and their contents, plus the loop device of the Talos root file system. */
export function diskResources(disks: readonly SimDisk[], activatesGroups: boolean): NodeResource[] {
  return [
    ...disks.map((disk) => resource('runtime', 'Disks.block.talos.dev', disk.hardware.name, diskSpec(disk))),
    resource('runtime', 'Disks.block.talos.dev', 'loop0', {
      dev_path: '/dev/loop0',
      size: 78_643_200,
      pretty_size: '79 MB',
      io_size: 512,
      sector_size: 512,
      readonly: true,
      cdrom: false,
      bus_path: '/virtual',
      sub_system: '/sys/class/block',
      symlinks: ['/dev/disk/by-diskseq/9'],
    }),
    ...disks.flatMap((disk) => blockDevices(disk, activatesGroups && disk.isActive)),
    ...disks.flatMap(volumes),
  ];
}

function diskSpec({ hardware, array, symlinks }: SimDisk): object {
  return {
    dev_path: hardware.path,
    size: hardware.sizeBytes,
    pretty_size: `${hardware.sizeBytes / 10n ** 9n} GB`,
    io_size: 4096,
    sector_size: 512,
    readonly: false,
    cdrom: false,
    ...(array === undefined && { model: hardware.model, transport: hardware.transport }),
    ...(hardware.serial === undefined ? {} : { serial: hardware.serial }),
    ...(hardware.wwid === undefined ? {} : { wwid: hardware.wwid }),
    bus_path: `/pci0000:00/${hardware.name}`,
    sub_system: '/sys/class/block',
    ...(hardware.rotational ? { rotational: true } : {}),
    symlinks,
    ...(array && { secondary_disks: array.members.map((member) => member.hardware.name) }),
  };
}

/** The block devices of a disk and its partitions. */
function blockDevices(disk: SimDisk, isHeld: boolean): NodeResource[] {
  const { name } = disk.hardware;
  const device = (id: string, spec: object) =>
    resource('runtime', 'BlockDevices.block.talos.dev', id, { major: 259, minor: 0, generation: 1, ...spec });
  const numbers = new Set(disk.signatures.map(({ partition }) => partition).filter((partition) => partition > 0));
  return [
    device(name, { type: 'disk', devicePath: `/pci0000:00/${name}`, ...(isHeld && { secondaries: ['dm-0'] }) }),
    ...[...numbers].map((partition) =>
      device(disk.partitionName(partition), { type: 'partition', parent: name, partitionNumber: partition }),
    ),
  ];
}

/** The discovered volumes of a disk and its partitions. An empty disk is listed too. */
function volumes(disk: SimDisk): NodeResource[] {
  const { hardware } = disk;
  const wholeDisk = disk.signatures.find((signature) => signature.partition === 0);
  const volume = (id: string, spec: object) =>
    resource('runtime', 'DiscoveredVolumes.block.talos.dev', id, {
      dev_path: `/dev/${id}`,
      sector_size: 512,
      io_size: 512,
      ...spec,
    });
  return [
    volume(hardware.name, {
      type: 'disk',
      device_path: `/pci0000:00/${hardware.name}`,
      offset: 0,
      size: hardware.sizeBytes,
      pretty_size: `${hardware.sizeBytes / 10n ** 9n} GB`,
      name: wholeDisk?.name ?? '',
    }),
    ...disk.signatures
      .filter((signature) => signature.partition > 0)
      .map((signature) =>
        volume(disk.partitionName(signature.partition), {
          type: 'partition',
          device_path: `/pci0000:00/${hardware.name}/${disk.partitionName(signature.partition)}`,
          parent: hardware.name,
          parent_dev_path: hardware.path,
          offset: 1_048_576,
          size: signature.sizeBytes ?? hardware.sizeBytes / 2n,
          pretty_size: '',
          name: signature.name,
          ...(signature.partitionLabel === undefined ? {} : { partition_label: signature.partitionLabel }),
          partition_index: signature.partition,
        }),
      ),
  ];
}

/** The physical volumes and thin pools that Talos reports from 1.14 on. */
export const lvmResources = (disks: readonly SimDisk[]): NodeResource[] => [
  ...disks.flatMap(({ hardware: { name, path }, signatures, group = '' }) =>
    signatures.some((one) => one.name === 'lvm2-pv' && one.partition === 0)
      ? resource('storage', 'LVMPhysicalVolumeStatuses.storage.talos.dev', name, { device: path, vgName: group })
      : [],
  ),
  ...[...new Map(disks.map(({ group, layout }) => [group, layout.thinPool]))].flatMap(([vgName, name]) =>
    vgName === undefined || name === undefined
      ? []
      : resource('storage', 'LVMLogicalVolumeStatuses.storage.talos.dev', `${vgName}-${name}`, {
          name,
          vgName,
          role: 'private',
          deviceOpen: '',
          dmPath: `/dev/mapper/${vgName}-${name}`,
          kernelMinor: '0',
        }),
  ),
];
