import type { KubeObject } from '../cluster/kube/kube-object.ts';
import { BootEntries } from './disk/boot-entries.ts';
import type { SimDisk, TalosInstall } from './disk/sim-disk.ts';
import type { EtcdMember } from './etcd/sim-etcd.ts';
import type { KindInfo } from './kubernetes/objects/kube-kinds.ts';
import type { Owners } from './kubernetes/objects/kube-ownership.ts';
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

export interface ClusterSnapshot {
  readonly etcd: EtcdSnapshot;
  readonly kubernetes: KubeSnapshot | undefined;
}

export interface EtcdSnapshot {
  readonly id: bigint;
  readonly ca: string;
  readonly members: readonly EtcdMember[];
  readonly leader: bigint | undefined;
}

export interface KubeSnapshot {
  readonly resourceVersion: number;
  readonly lastUid: number;
  readonly objects: readonly { readonly kind: KindInfo; readonly object: KubeObject; readonly owners: Owners }[];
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
