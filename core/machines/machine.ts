import type { MacAddress } from '../values/mac-address.ts';

/** Identifies one physical machine for the lifetime of this process: its first seen MAC address. */
export type MachineId = string & { readonly __brand: 'MachineId' };

export const machineIdOf = (mac: MacAddress): MachineId => mac as string as MachineId;

/** What the firmware reported in a boot request. */
export interface BootSighting {
  readonly firmware: string;
  /** The last file or URL offered; absent while the machine is held. */
  readonly offered?: string;
}

/** Something found on a disk or partition, or a device built on it. */
export interface DiskContent {
  readonly kind:
    | 'partition-table'
    | 'filesystem'
    | 'lvm'
    | 'md'
    | 'zfs'
    | 'drbd'
    | 'ceph'
    | 'luks'
    | 'swap'
    | 'talos'
    | 'device-mapper'
    /** A partition whose contents were not recognised or not probed. */
    | 'unknown'
    | 'other';
  /** Kernel name of the disk or partition. */
  readonly on: string;
  /** The Talos format name: `gpt`, `xfs`, `lvm2-pv`. Absent for a holder device and for unrecognised contents. */
  readonly format?: string;
  /** The partition label. */
  readonly label?: string;
  /** Kernel name of the holder device built on it: `md0`, `dm-3`, `drbd1000`. */
  readonly user?: string;
}

/** A volume and its position on a disk: enough to recover it after the partition table is lost. */
export interface DiskVolume {
  /** Kernel name of the disk or partition. */
  readonly on: string;
  /** The Talos format name: `gpt`, `xfs`, `lvm2-pv`. Absent for unrecognised contents. */
  readonly format?: string;
  /** UUID of the filesystem, physical volume or array; for a GPT, the disk GUID. */
  readonly uuid?: string;
  readonly label?: string;
  /** Offset from the start of the disk. Talos reports it from v1.12 on. */
  readonly offsetBytes?: number;
  readonly sizeBytes: number;
  /** The partition table entry; `type` is a GUID. */
  readonly partition?: {
    readonly index: number;
    readonly uuid?: string;
    readonly type?: string;
    readonly label?: string;
  };
}

export interface Disk {
  /** Kernel name without /dev/: `sda`, `nvme0n1`. */
  readonly name: string;
  readonly path: string;
  readonly sizeBytes: bigint;
  readonly model?: string;
  readonly serial?: string;
  readonly wwid?: string;
  /** The physical slot, as named in `/dev/disk/by-path`. A replacement disk in the same slot has the same value. */
  readonly slot?: string;
  /** `nvme`, `sata`, `virtio`, …; empty if it is not a physical disk. */
  readonly transport?: string;
  readonly rotational: boolean;
  readonly readOnly: boolean;
  /** Its current contents as text, in the order found: partition tables, filesystems, LVM, RAID … */
  readonly signatures: readonly string[];
  /** The same as structured data. */
  readonly contents?: readonly DiskContent[];
  /** Positions of the contents; absent if nothing was recognised. */
  readonly layout?: readonly DiskVolume[];
  /** The disk has not been probed yet, so empty `signatures` do not mean that it is blank. */
  readonly isUnprobed?: boolean;
  /** Set for a software RAID array: its name without the host, and the kernel names of its members. */
  readonly array?: { readonly name: string; readonly members: readonly string[] };
}

/** The disk that Talos is installed on. With `mirror`, it is installed on a RAID 1 array of both. */
export type InstallDisk = Disk & { readonly mirror?: Disk };

/** The disks that an install writes. */
export const writtenDisks = (disk: InstallDisk): readonly Disk[] =>
  disk.mirror === undefined ? [disk] : [disk, disk.mirror];

/** The name of the RAID array of a mirrored system disk. */
export const systemArrayName = 'rackwright-system';

export interface Link {
  readonly name: string;
  readonly mac: MacAddress;
  readonly isUp: boolean;
  readonly isPhysical: boolean;
  /** Absent while there is no carrier. */
  readonly speedMbit?: number;
  readonly duplex?: 'full' | 'half';
  /** Kernel module: `i40e`, `mlx5_core`. */
  readonly driver?: string;
  readonly busPath?: string;
  readonly vendor?: string;
  readonly product?: string;
  readonly mtu?: number;
  /** Alternative names that Talos accepts: `enx525400000001`. */
  readonly altNames?: readonly string[];
  /** For a bond: its mode in Talos notation, such as `802.3ad`, and the names of its ports. */
  readonly bond?: { readonly mode: string; readonly ports: readonly string[] };
}

/** SMBIOS type 1 (system information). Fields that the board does not report are absent. */
export interface SystemInformation {
  readonly vendor?: string;
  readonly product?: string;
  readonly version?: string;
  readonly serial?: string;
  readonly sku?: string;
}

export interface Processor {
  readonly socket?: string;
  readonly vendor?: string;
  readonly model?: string;
  readonly cores?: number;
  readonly threads?: number;
  readonly maxSpeedMHz?: number;
}

/** A populated memory slot. */
export interface MemoryModule {
  readonly slot?: string;
  readonly sizeMiB: number;
  /** Megatransfers per second, as reported by SMBIOS. */
  readonly speedMTs?: number;
  readonly vendor?: string;
  readonly serial?: string;
  readonly part?: string;
}

/** Facts that are constant while a machine is up. An absent field is unknown; `TalosObservation.unknown` says why. */
export interface Hardware {
  readonly system?: SystemInformation;
  readonly processors?: readonly Processor[];
  readonly memory?: { readonly totalMiB: number; readonly modules: readonly MemoryModule[] };
  readonly firmwareMode?: 'uefi' | 'bios';
  readonly secureBoot?: boolean;
  /** Whether it has a TPM 2.0. Read only with Secure Boot, without which Talos does not use one. */
  readonly hasTpm?: boolean;
  /** The switch ports that it is cabled to, from LLDP. */
  readonly switchPorts?: readonly { readonly link: string; readonly switch: string; readonly port: string }[];
}

/** What the running Talos image contains. */
export interface TalosImage {
  /** Image Factory schematic id; absent if the image has none. */
  readonly schematic?: string;
  /** System extensions by name: `drbd`, `realtek-firmware`. */
  readonly extensions: readonly string[];
}

/** A partition left by an earlier Talos install. */
export interface Leftover {
  /** Kernel names of the disk and the partition. */
  readonly disk: string;
  readonly partition: string;
  /** The Talos partition label: META, STATE, EPHEMERAL … */
  readonly label: string;
  /** What data of value the partition may contain. */
  readonly mayHold:
    | 'metadata'
    | 'machine config'
    | 'etcd and containers'
    | 'boot files'
    | 'images'
    | 'logs'
    | 'user data';
}

/** A fact that could not be read, and why. It must never be treated as false. */
export interface UnknownFact {
  readonly fact: string;
  readonly why: string;
  /** A later read may succeed. Absent if the machine cannot report it as it is running now. */
  readonly mayPass?: true;
}

/**
 * `maintenance`: waiting for a machine config, unauthenticated. `configured`: requires a client certificate of the
 * cluster.
 */
export type TalosMode = 'maintenance' | 'configured';

/** One observation of a machine running Talos. It holds observed state only, never desired state. */
export interface TalosObservation {
  readonly address: string;
  readonly mode: TalosMode;
  /** In maintenance mode: the SHA-256 fingerprint of its certificate in base64, as shown on its console. */
  readonly fingerprint?: string;
  /** The Talos machine stage: booting, installing, maintenance, running, rebooting … */
  readonly stage: string;
  readonly isReady: boolean;
  readonly unmetConditions: readonly string[];
  /** Talos version with the leading v. */
  readonly version: string;
  /** Changes on every boot: the time at which the running system first reported its hardware. */
  readonly bootMark: string;
  /** SMBIOS UUID, lower case. */
  readonly uuid?: string;
  readonly links: readonly Link[];
  readonly addresses: readonly { readonly link: string; readonly cidr: string }[];
  readonly disks: readonly Disk[];
  /** Kernel name of the disk that Talos is installed on; absent if it is not installed. */
  readonly systemDisk?: string;
  /**
   * In maintenance mode: Talos has found a META partition during this boot. Until it reboots it considers itself
   * installed and writes no disk, even if that partition has been wiped.
   */
  readonly holdsMeta?: true;
  readonly hardware?: Hardware;
  readonly image?: TalosImage;
  /** Partitions of an earlier install, on any disk. */
  readonly leftovers?: readonly Leftover[];
  readonly unknown?: readonly UnknownFact[];
}

/** Drivers of BMC USB network interfaces, which have the same MAC address on many boards. */
const bmcDrivers: ReadonlySet<string> = new Set(['cdc_eem', 'cdc_ether', 'cdc_ncm', 'cdc_subset', 'rndis_host']);

/** The MAC addresses that can identify a machine. */
export const identityMacs = ({ links }: Pick<TalosObservation, 'links'>): readonly MacAddress[] =>
  links.filter(({ isPhysical, driver = '' }) => isPhysical && !bmcDrivers.has(driver)).map(({ mac }) => mac);

/** A MAC address that other responding machines also have, because a NIC was moved or the address was cloned. */
export interface MacConflict {
  readonly mac: MacAddress;
  /** The other machines, each by UUID or first MAC address. */
  readonly others: readonly string[];
}

/** A host that claims to be this machine. Its certificate only distinguishes it from the other claimants. */
export interface Rival {
  readonly address: string;
  /** As in `TalosObservation`. */
  readonly fingerprint: string;
}

/** Everything observed about one machine. */
export interface Machine {
  readonly id: MachineId;
  /** In order of first sighting. */
  readonly macs: readonly MacAddress[];
  /** As reported, even if blank or a vendor default; see core/machines/identity.ts. */
  readonly uuid?: string;
  /** Its last known address. */
  readonly address?: string;
  /** If it had several addresses: the most recent ones, each with when it was last seen (epoch milliseconds). */
  readonly addresses?: readonly { readonly address: string; readonly at: number }[];
  readonly boot?: BootSighting;
  /** The latest observation, while the machine is reachable. */
  readonly talos?: TalosObservation;
  /** The latest observation and its time, even if it is from an earlier run or the machine is now unreachable. */
  readonly lastReading?: { readonly at: number; readonly observation: TalosObservation };
  /** Time of the first observation, in epoch milliseconds. */
  readonly readSince?: number;
  /** First and last sighting, in epoch milliseconds. */
  readonly firstSeen?: number;
  readonly lastSeen?: number;
  /**
   * Other UUIDs reported with its MAC addresses since the latest observation. They can be spoofed, so they are shown
   * but do not hold the machine.
   */
  readonly claimed?: readonly string[];
  /** If not empty, the machine's identity is ambiguous and nothing may be written to it. */
  readonly conflicts?: readonly MacConflict[];
  /** The hosts that currently respond as this machine, if there are several. This also blocks writes. */
  readonly rivals?: readonly Rival[];
}
