import type { DiskScenario, Signature } from '../scenario.ts';
import { BootEntries, type EntryChange } from './boot-entries.ts';

/** The state that Talos stores on its system disk. */
export interface TalosInstall {
  readonly boot: BootEntries;
  /** A staged upgrade, installed at the next boot (META keys 7 and 8). */
  staged: readonly [version: string, schematic: string | undefined] | undefined;
  /** Contents of the META partition by key. A running node has its own copy and always writes all of it. */
  meta: ReadonlyMap<number, Uint8Array>;
  /** Text of the machine config on STATE; `undefined` when STATE is empty. */
  config: string | undefined;
  /** The etcd data directory on EPHEMERAL; `undefined` when it is empty. */
  etcd: { readonly clusterId: bigint; readonly memberId: bigint; readonly isDamaged?: true } | undefined;
  /** The etcd snapshot uploaded for a recovery bootstrap. */
  snapshot: Uint8Array | undefined;
  /** The images on EPHEMERAL, if the rack pulls them for real. */
  pulled?: Set<string> | undefined;
}

/** META key that holds the fallback entry, from an upgrade until the new version is running and ready. */
export const fallbackKey = 6;

/** Installs an upgrade: adds the new boot entry, makes it the default and records the fallback in META. */
export function installUpgrade(install: TalosInstall, version: string, schematic?: string): EntryChange {
  const change = install.boot.upgrade(version, schematic);
  if (change.fallback !== undefined) {
    install.meta = new Map([...install.meta, [fallbackKey, Buffer.from(change.fallback)]]);
  }
  return change;
}

const MiB = 1024n * 1024n;

/** A simulated disk: fixed hardware properties and contents that persist across reboots. */
export class SimDisk {
  readonly hardware: DiskScenario;
  signatures: readonly Signature[];
  install: TalosInstall | undefined;
  /** Number of installs on this disk, each of which wiped it. */
  wipes = 0;
  isBootable = true;
  /** The disk's LVM volume group. While `isActive`, the kernel has its volumes mapped and the disk cannot be wiped. */
  group: string | undefined;
  isActive = false;
  /** Layout of the storage pool that the disk belongs to. */
  layout: { readonly thinPool?: string | undefined; readonly zpool?: string; readonly isMirror?: boolean } = {};
  /** The disk is in a volume group but holds no volume. */
  isUnused = false;
  /** Set for a software RAID array, which Talos lists as a disk without a transport. */
  array: { readonly name: string; readonly members: readonly SimDisk[] } | undefined;

  constructor(hardware: DiskScenario) {
    this.hardware = hardware;
    this.signatures = hardware.signatures;
    // Talos activates every volume group that it finds.
    if (hardware.signatures.some(({ name }) => name === 'lvm2-pv')) this.joinGroup('old');
  }

  /**
   * Installs Talos: wipes the disk, as the installer does regardless of `install.wipe`, and creates a GPT with the
   * Talos partitions for UEFI boot.
   */
  writeTalos(version: string, config: string | undefined, schematic?: string): void {
    this.wipes += 1;
    this.isBootable = true;
    const small = 2200n * MiB;
    this.signatures = [
      { partition: 0, name: 'gpt' },
      { partition: 1, name: 'vfat', partitionLabel: 'EFI', sizeBytes: small - 102n * MiB },
      { partition: 2, name: 'talosmeta', partitionLabel: 'META', sizeBytes: MiB },
      { partition: 3, name: 'xfs', partitionLabel: 'STATE', sizeBytes: 100n * MiB },
      { partition: 4, name: 'xfs', partitionLabel: 'EPHEMERAL', sizeBytes: this.hardware.sizeBytes - small },
    ];
    this.install = {
      boot: new BootEntries(version, schematic),
      config,
      staged: undefined,
      meta: new Map(),
      etcd: undefined,
      snapshot: undefined,
    };
  }

  /** Simulates an installer that fails after partitioning. Talos then treats the disk as its system disk. */
  failInstall(version: string): void {
    this.writeTalos(version, undefined);
    this.signatures = this.signatures.filter(({ partition }) => partition < 3);
  }

  joinZpool(zpool: string, isMirror: boolean): void {
    this.erase();
    this.signatures = [{ partition: 0, name: 'zfs' }];
    this.layout = { zpool, isMirror };
  }

  joinGroup(group: string, layout: SimDisk['layout'] = { thinPool: 'data' }): void {
    this.layout = layout;
    this.signatures = [{ partition: 0, name: 'lvm2-pv' }];
    this.group = group;
    this.isActive = true;
  }

  /** Wipes the whole disk. */
  erase(): void {
    this.group = undefined;
    this.layout = {};
    this.isUnused = false;
    this.isActive = false;
    this.signatures = [];
    this.install = undefined;
  }

  /** Wipes one partition as a Talos reset does: the data is lost and the partition remains. */
  erasePartition(label: string): void {
    if (this.install === undefined) return;
    if (label === 'STATE') this.install.config = undefined;
    if (label === 'META') this.install.meta = new Map();
    if (label === 'EPHEMERAL') {
      this.install.pulled = undefined;
      this.install.etcd = undefined;
      this.install.snapshot = undefined;
    }
    // Without a boot loader the machine falls back to network boot; the other partitions remain readable.
    if (label === 'EFI' || label === 'BOOT') this.isBootable = false;
  }

  get symlinks(): readonly string[] {
    return [
      this.array === undefined
        ? `/dev/disk/by-path/${this.hardware.name}`
        : `/dev/disk/by-id/md-name-talos:${this.array.name}`,
    ];
  }

  /** Kernel name of its nth partition: `sda1`, `nvme0n1p1`. */
  partitionName(partition: number): string {
    return `${this.hardware.name}${/\d$/.test(this.hardware.name) ? 'p' : ''}${partition}`;
  }
}
