import type { NodeWorld } from '../node-world.ts';
import type { BlockDevice } from './block-device.ts';

/** Where the kernel has them, by the kind of disk: SCSI and SATA, NVMe, virtio. */
const places = {
  serial: ['device/vpd_pg80', 'device/serial', 'serial'],
  wwid: ['device/wwid', 'wwid'],
};

/** A disk with the serial number and WWID that the kernel has of it: `lsblk` asks udev, whose answers a container does not see. */
export async function identifyDisk(world: NodeWorld, disk: BlockDevice): Promise<BlockDevice> {
  const found: Partial<Record<'serial' | 'wwid', string>> = {};
  for (const key of ['serial', 'wwid'] as const)
    for (const place of places[key]) {
      const text = await world.readText(`/sys/block/${disk.name}/${place}`);
      // A page of SCSI begins with four bytes about itself.
      const value = (place.includes('vpd') ? text?.slice(4) : text)?.replaceAll('\0', '').trim();
      if (value) found[key] ??= value;
    }
  return { ...disk, ...found };
}
