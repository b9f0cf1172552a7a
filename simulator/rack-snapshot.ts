import type { ClusterSnapshot } from './cluster-fabric.ts';
import { BootEntries } from './disk/boot-entries.ts';
import type { SimDisk, TalosInstall } from './disk/sim-disk.ts';
import type { MachineCounters } from './statistics.ts';

/** The persistent state of a freshly installed rack, as plain data for `structuredClone` or `v8.serialize`. */
export interface RackSnapshot {
  /** The machines that run an installed Talos, by name. */
  readonly machines: ReadonlyMap<string, MachineSnapshot>;
  readonly clusters: readonly ClusterSnapshot[];
}

export interface MachineSnapshot {
  readonly disks: readonly DiskSnapshot[];
  readonly counters: MachineCounters;
  readonly holdsVip: boolean;
}

export interface DiskSnapshot {
  readonly fields: Partial<Omit<SimDisk, 'install'>>;
  readonly install:
    | (Omit<TalosInstall, 'boot'> & { readonly boot: ConstructorParameters<typeof BootEntries> })
    | undefined;
}

export function snapshotDisk({ install, ...fields }: SimDisk): DiskSnapshot {
  if (install === undefined) return { fields, install };
  const [version, ...others] = install.boot.files.values();
  if (version === undefined || others.length > 0) throw new Error('cannot take a snapshot of an upgraded disk');
  return { fields, install: { ...install, boot: [version, install.boot.schematic] } };
}

export function restoreDisk(disk: SimDisk, { fields, install }: DiskSnapshot): void {
  Object.assign(disk, fields);
  disk.install = install && { ...install, boot: new BootEntries(...install.boot) };
}
