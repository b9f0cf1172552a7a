import type { MacAddress } from '../core/values/mac-address.ts';
import type { BmcScenario } from './bmc/serve-bmc.ts';
import type { PullScenario } from './images/pull-scenario.ts';

/** Describes a simulated rack: its machines, their faults and the address of its boot server. */
export interface RackScenario {
  readonly machines: readonly MachineScenario[];
  readonly bootServer: BootServerAddress;
  readonly lan: LanScenario;
  /** Gives each machine a BMC at `bmcAddressOf`. Omit for no BMCs. */
  readonly bmc?: BmcScenario;
  /** Time scale: 1 is the pace of the demo (see `pace`), 20 is twenty times as fast. */
  readonly speed: number;
  /** The same scenario and seed lose the same packets. */
  readonly seed: number;
  /**
   * With `cni: none`, whether Flux installs a CNI, so that nodes become Ready once a Kustomization is. `false` models a
   * source without a CNI.
   */
  readonly fluxInstallsCni: boolean;
  readonly pulls?: PullScenario;
}

/** The BMC address: 127.77.2.11 for the machine that leases 127.77.1.11. */
export const bmcAddressOf = ({ leasedAddress }: Pick<MachineScenario, 'leasedAddress'>): string =>
  leasedAddress.replace(/\.\d+(\.\d+)$/, '.2$1');

/** The address that DHCP is relayed to, and the real ports behind the well-known ones that firmware uses. */
export interface BootServerAddress {
  readonly address: string;
  /** Replaces port 67. */
  readonly dhcpPort: number;
  /** Replaces port 4011. */
  readonly proxyDhcpPort: number;
  /** Replaces port 69. */
  readonly tftpPort: number;
}

/** The LAN's existing DHCP server, which assigns addresses and sends no boot options. */
export interface LanScenario {
  /** `false` disables it, so that machines get an address only from the boot server. */
  readonly givesAddresses?: false;
  readonly dhcpServer: string;
  readonly prefixLength: number;
}

export interface MachineScenario {
  readonly name: string;
  readonly mac: MacAddress;
  /** SMBIOS UUID in lower case. Some boards ship with identical UUIDs. */
  readonly uuid: string;
  /** The loopback address that the LAN's DHCP server assigns. It is also the relay's source address. */
  readonly leasedAddress: string;
  /** Name of its one network link. */
  readonly link: string;
  readonly disks: readonly DiskScenario[];
  readonly firmware: FirmwareScenario;
  /** Talos installs GRUB on a BIOS machine. Default: systemd-boot. */
  readonly bootLoader?: 'grub';
  /** Version of the network-booted UKI, with the leading v. */
  readonly talosVersion: string;
  readonly faults: readonly MachineFault[];
}

export interface FirmwareScenario {
  readonly transport: 'http' | 'tftp';
  /** DHCP option 93 (IANA's processor architecture types): 7 x64, 11 arm64; 16 and 19 the same over HTTP. */
  readonly architecture: 7 | 9 | 11 | 16 | 19;
}

export interface DiskScenario {
  /** Kernel name. */
  readonly name: string;
  readonly path: string;
  readonly serial?: string;
  readonly wwid?: string;
  readonly model: string;
  readonly sizeBytes: bigint;
  readonly transport: string;
  readonly rotational: boolean;
  /** The disk's initial contents. */
  readonly signatures: readonly Signature[];
}

export interface Signature {
  /** 0 is the whole disk, 1 its first partition. */
  readonly partition: number;
  /** As Talos names it: gpt, ext4, xfs, vfat, lvm2-pv … */
  readonly name: string;
  readonly partitionLabel?: string;
  readonly sizeBytes?: bigint;
}

export type MachineFault =
  /** This fraction of the machine's UDP datagrams is lost, in both directions. */
  | { readonly kind: 'lossy'; readonly rate: number }
  /** The machine never boots. */
  | { readonly kind: 'dead' }
  /** Pulling the installer image fails this many times; the disk is unchanged. */
  | { readonly kind: 'install-fails'; readonly times: number }
  /** The installer fails this many times after partitioning, leaving META but no config. */
  | { readonly kind: 'installer-fails'; readonly times: number }
  /** This many installs leave STATE empty, so the machine returns to maintenance mode. */
  | { readonly kind: 'back-in-maintenance'; readonly times: number }
  /** The installer of an upgrade exits non-zero this many times. */
  | { readonly kind: 'upgrade-fails'; readonly times: number }
  /** The installer completes, but its stream hangs half-open and never reports the exit code. */
  | { readonly kind: 'upgrade-unheard'; readonly times: number }
  /** This many upgrades fail early in their boot, and Talos falls back to the previous version. */
  | { readonly kind: 'upgrade-panics'; readonly times: number }
  /**
   * This many upgrades hang during boot, with no automatic fallback. They hang again after a power cycle unless the
   * other entry is selected in the boot menu, which does not change the default.
   */
  | { readonly kind: 'upgrade-hangs'; readonly times: number }
  /** This many reboots hang during shutdown: the node reports that it is rebooting until it is powered off. */
  | { readonly kind: 'shutdown-hangs'; readonly times: number }
  /** This many boots from disk reset before Talos is up, so the firmware tries the network again. */
  | { readonly kind: 'reboot-loop'; readonly times: number }
  /**
   * The clock is this many seconds ahead (negative: behind). The NTP server either has the same error or corrects the
   * clock during the given Talos boot (1 is the first, in maintenance mode). Without `timeServer`, none is reachable.
   */
  | {
      readonly kind: 'clock-skew';
      readonly seconds: number;
      readonly timeServer?: 'agrees' | { readonly setsInBoot: number };
    }
  /** Everything takes this many times as long. */
  | { readonly kind: 'slow'; readonly factor: number };
