import type { NodeHost } from '../node-host.ts';
import type { BlockDevice } from './block-device.ts';

/** The sysfs files that hold each identifier, for SCSI and SATA, NVMe and virtio disks. */
const sysfsFiles = {
  serial: ['device/vpd_pg80', 'device/serial', 'serial'],
  wwid: ['device/wwid', 'wwid'],
};

/** Adds the serial and WWID from sysfs. `lsblk` gets them from udev, whose database a container cannot see. */
export async function identifyDisk(host: NodeHost, disk: BlockDevice): Promise<BlockDevice> {
  const found: Partial<Record<'serial' | 'wwid', string>> = {};
  for (const key of ['serial', 'wwid'] as const)
    for (const place of sysfsFiles[key]) {
      const text = await host.readText(`/sys/block/${disk.name}/${place}`);
      // A SCSI VPD page starts with a four-byte header.
      const value = (place.includes('vpd') ? text?.slice(4) : text)?.replaceAll('\0', '').trim();
      if (value) found[key] ??= value;
    }
  return { ...disk, ...found };
}
