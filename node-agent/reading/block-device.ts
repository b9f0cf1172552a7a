/** A disk, a partition, or what is made of them, as the kernel has it. */
export interface BlockDevice {
  /** Kernel name: `sda1`, `dm-3`. */
  readonly name: string;
  readonly path: string;
  /** As `lsblk` says: `disk`, `part`, `lvm`, `crypt`, `raid1`, … */
  readonly type: string;
  /** What the device mapper calls it: `oldvg-data`. */
  readonly mapped?: string;
  /** `8:1` */
  readonly number: string;
  readonly sizeBytes: number;
  readonly model?: string;
  readonly serial?: string;
  readonly wwid?: string;
  /** What was made of it. One that is made of several disks stands under each. */
  readonly users: readonly BlockDevice[];
}

/** The device and all that is made of it, the last first: in this order they can be taken apart. */
export const takenApart = (device: BlockDevice): readonly BlockDevice[] => {
  const all = [...device.users.flatMap(takenApart), device];
  return all.filter(({ name }, at) => all.findIndex((other) => other.name === name) === at);
};
