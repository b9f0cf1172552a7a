import type { DiskScenario, Signature } from '../scenario.ts';
import { BootEntries, type EntryChange } from './boot-entries.ts';

/** What Talos keeps on the disk that it is installed on. */
export interface TalosInstall {
  readonly boot: BootEntries;
  /** To be installed with the next boot (META keys 7 and 8). */
  staged: readonly [version: string, schematic: string | undefined] | undefined;
  /** What is on the META partition by key. A running Talos has a copy of its own, which it writes as a whole. */
  meta: ReadonlyMap<number, Uint8Array>;
  /** Text of the machine config on STATE; `undefined` when STATE is empty. */
  config: string | undefined;
  /** The data directory on EPHEMERAL; `undefined` when it is empty. */
  etcd: { readonly clusterId: bigint; readonly memberId: bigint; readonly isDamaged?: true } | undefined;
  /** What was uploaded for a bootstrap that recovers. */
  snapshot: Uint8Array | undefined;
}

/** META key of the entry to go back to, from an upgrade until the new system was running and ready. */
export const fallbackKey = 6;

/** What the installer does for an upgrade: the new system beside what runs, first in the boot order. */
export function installBeside(install: TalosInstall, version: string, schematic?: string): EntryChange {
  const change = install.boot.upgrade(version, schematic);
  if (change.fallback !== undefined) {
    install.meta = new Map([...install.meta, [fallbackKey, Buffer.from(change.fallback)]]);
  }
  return change;
}

const MiB = 1024n * 1024n;

/** A disk: hardware that never changes, and what is on it. It outlives every reboot. */
export class SimDisk {
  readonly hardware: DiskScenario;
  signatures: readonly Signature[];
  install: TalosInstall | undefined;
  /** How often an installer has written it: every one of them was a wipe. */
  wipes = 0;
  isBootable = true;
  /** The volume group that it is in; `isActive`: the kernel has its volumes, so that nobody can wipe the disk. */
  group: string | undefined;
  isActive = false;
  /** How the pool is built that it is in. */
  layout: { readonly thinPool?: string | undefined; readonly zpool?: string; readonly isMirror?: boolean } = {};
  /** It is in a volume group, and no volume lies on it. */
  isUnused = false;

  constructor(hardware: DiskScenario) {
    this.hardware = hardware;
    this.signatures = hardware.signatures;
    // Talos activates every group that it finds.
    if (hardware.signatures.some(({ name }) => name === 'lvm2-pv')) this.joinGroup('old');
  }

  /**
   * What Talos' installer does to the target: everything that was on it is gone (it forces that whatever
   * `install.wipe` says), and there is a new GPT with Talos' partitions for a machine that boots by UEFI.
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

  /** What an installer leaves that ends with an error after it has made the partitions: Talos takes it for its system disk. */
  breakOffInstall(version: string): void {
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

  /** Nothing is on it any more. */
  erase(): void {
    this.group = undefined;
    this.layout = {};
    this.isUnused = false;
    this.isActive = false;
    this.signatures = [];
    this.install = undefined;
  }

  /** What Talos' reset does to single partitions: the data is gone, the partition stays. */
  erasePartition(label: string): void {
    if (this.install === undefined) return;
    if (label === 'STATE') this.install.config = undefined;
    if (label === 'META') this.install.meta = new Map();
    if (label === 'EPHEMERAL') {
      this.install.etcd = undefined;
      this.install.snapshot = undefined;
    }
    // Without its boot loader the machine starts what comes over the network; the other partitions are found again.
    if (label === 'EFI' || label === 'BOOT') this.isBootable = false;
  }

  /** Kernel name of its nth partition: `sda1`, `nvme0n1p1`. */
  partitionName(partition: number): string {
    return `${this.hardware.name}${/\d$/.test(this.hardware.name) ? 'p' : ''}${partition}`;
  }
}
