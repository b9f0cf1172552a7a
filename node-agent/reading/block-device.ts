/** A disk, a partition, or a device built on them, as the kernel reports it. */
export interface BlockDevice {
  /** Kernel name: `sda1`, `dm-3`. */
  readonly name: string;
  readonly path: string;
  /** The `lsblk` type: `disk`, `part`, `lvm`, `crypt`, `raid1`, … */
  readonly type: string;
  /** The device mapper name: `oldvg-data`. */
  readonly mapped?: string;
  /** Major and minor number: `8:1`. */
  readonly number: string;
  readonly sizeBytes: number;
  readonly model?: string;
  readonly serial?: string;
  readonly wwid?: string;
  /** The devices built on this one. A device that spans several disks is listed under each. */
  readonly users: readonly BlockDevice[];
}

/** Lists the device and everything built on it, topmost first, which is the order of teardown. */
export const deviceStack = (device: BlockDevice): readonly BlockDevice[] => {
  const all = [...device.users.flatMap(deviceStack), device];
  return all.filter(({ name }, at) => all.findIndex((other) => other.name === name) === at);
};
