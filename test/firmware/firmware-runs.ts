import type { BootServerConfig } from './boot-server.ts';
import type { Firmware } from './power-on.ts';
import type { Lan } from './provisioning-network.ts';

/** A boot method: how a machine gets from power-on to Linux. */
export interface BootMethod {
  readonly id: string;
  readonly firmware: Firmware;
  readonly name: string;
  /** The files that it fetches, in this order. */
  readonly files: readonly string[];
  /** The machine's boot intent. Default: a plain boot. */
  readonly intent?: BootServerConfig['intent'];
  /** The MAC address that the firmware uses regardless of the NIC's. Such firmware sends no UUID either. */
  readonly ownMac?: string;
  readonly hidesIpxe?: true;
  /** Offers omit option 43, so that it queries port 4011 like two-step firmware. */
  readonly requestsTwice?: true;
  /** It is served a signed UKI. */
  readonly isSigned?: true;
  /** Which clients get addresses from Rackwright. Default: none. */
  readonly addressesTo?: 'firmware' | 'everybody';
  /** The DHCP server configurations to run it with. Default: `usualLans`. */
  readonly beside?: readonly Lan[];
  /** Expected failures: the console message for each DHCP server configuration. */
  readonly fails?: Partial<Record<Lan, RegExp>>;
  /** The message to report when a console that drops characters may show only later output. */
  readonly failureWords?: string;
}

const kernelByIpxe = ['talos-amd64.ipxe', 'talos-amd64.linux', 'talos-amd64.initrd'];
/** EDK2 queries port 4011 only on the DHCP server that sent PXEClient. */
const edk2Failures = { 'option-60': /PXE-E\d+: [^\r\n\x1b]*(?=[\r\n\x1b])/ };
/** iPXE uses the empty PXE offer that came with its address. */
const ipxeFailures = { 'option-60': /Nothing to boot: No such file or directory/ };
/**
 * The ROM prefers the file name that came with its address, unless an iPXE offer has a higher priority. A loader offer
 * has none.
 */
const romFailures = { ...ipxeFailures, stale: /Connection timed out/ };

/** On one line, so that it can be matched in console output. */
export const maintenanceConfig = '{ apiVersion: v1alpha1, kind: KmsgLogConfig, name: proof }\n';

export const bootMethods: readonly BootMethod[] = [
  {
    id: 'ovmf-http',
    firmware: 'ovmf-http',
    name: 'OVMF (EDK2) x64, UEFI HTTP boot; PXE turned off by fw_cfg',
    files: ['talos-amd64.efi'],
  },
  {
    id: 'ovmf-pxe',
    firmware: 'ovmf-pxe',
    name: 'OVMF (EDK2) x64, PXE over TFTP',
    files: ['talos-amd64.efi'],
    fails: edk2Failures,
  },
  {
    id: 'aavmf-pxe',
    firmware: 'aavmf-pxe',
    name: 'AAVMF (EDK2) arm64, PXE over TFTP',
    files: ['talos-arm64.efi'],
    fails: edk2Failures,
  },
  {
    id: 'ipxe-rom',
    firmware: 'seabios',
    name: 'SeaBIOS with the iPXE ROM of QEMU’s network card',
    files: kernelByIpxe,
    fails: ipxeFailures,
  },
  {
    id: 'undionly',
    firmware: 'seabios',
    name: 'SeaBIOS, Debian’s undionly.kpxe over TFTP, then a DHCP request from iPXE',
    files: ['undionly.kpxe', ...kernelByIpxe],
    hidesIpxe: true,
    fails: romFailures,
  },
  {
    id: 'snponly',
    firmware: 'ovmf-pxe',
    name: 'OVMF x64, Debian’s snponly.efi over TFTP, then a DHCP request from iPXE',
    files: ['snponly.efi', ...kernelByIpxe],
    intent: { kind: 'boot', through: 'ipxe' },
    fails: edk2Failures,
  },
  {
    id: 'aavmf-http',
    firmware: 'aavmf-http',
    name: 'AAVMF (EDK2) arm64, UEFI HTTP boot; PXE turned off by fw_cfg',
    files: ['talos-arm64.efi'],
    beside: ['silent'],
  },
  {
    id: 'ovmf-two-step',
    firmware: 'ovmf-pxe',
    name: 'OVMF x64, PXE over TFTP in two steps: the offer omits option 43, so it queries port 4011',
    files: ['talos-amd64.efi'],
    requestsTwice: true,
    beside: ['silent'],
  },
  {
    id: 'ovmf-secure-signed',
    firmware: 'ovmf-secure',
    name: 'OVMF x64 with Secure Boot, UEFI HTTP boot; the UKI is signed with an enrolled key',
    files: ['talos-amd64.efi'],
    isSigned: true,
    beside: ['silent'],
  },
  {
    id: 'ovmf-secure-unsigned',
    firmware: 'ovmf-secure',
    name: 'OVMF x64 with Secure Boot, UEFI HTTP boot; the UKI is not signed',
    files: ['talos-amd64.efi'],
    beside: ['silent'],
    fails: { silent: /Access Denied|Security Violation|No bootable option|Boot Manager Menu/ },
    failureWords: 'Access Denied',
  },
  {
    id: 'u-boot-full',
    firmware: 'u-boot',
    name: 'U-Boot arm64, EFI network boot over TFTP, with `boot.dhcp: full`',
    files: ['talos-arm64.efi'],
    addressesTo: 'everybody',
    ownMac: '52:52:52:52:52:52',
    beside: ['none'],
  },
  {
    id: 'ovmf-pxe-own',
    firmware: 'ovmf-pxe',
    name: 'OVMF x64, PXE over TFTP, with `boot.dhcp: firmware`',
    files: ['talos-amd64.efi'],
    addressesTo: 'firmware',
    beside: ['option-60'],
  },
  {
    id: 'ipxe-config',
    firmware: 'seabios',
    name: 'SeaBIOS with the iPXE ROM, with a maintenance config',
    files: [...kernelByIpxe, 'maintenance config'],
    intent: { kind: 'boot', config: maintenanceConfig },
    beside: ['silent'],
  },
  ...(['exit', 'sanboot', 'not-found'] as const).map((through) => ({
    id: `ipxe-disk-${through}`,
    firmware: 'seabios' as const,
    name: `SeaBIOS with the iPXE ROM, installed, with \`boot.localDisk: ${through}\``,
    files: through === 'not-found' ? [] : [`${through}.ipxe`],
    intent: { kind: 'local-disk' as const, through },
    beside: ['silent' as const],
  })),
  {
    id: 'undionly-disk-exit',
    firmware: 'seabios',
    name: 'SeaBIOS, Debian’s undionly.kpxe, installed, with `boot.localDisk: exit`',
    files: ['undionly.kpxe', 'exit.ipxe'],
    hidesIpxe: true,
    intent: { kind: 'local-disk', through: 'exit' },
    beside: ['silent'],
  },
  {
    id: 'ovmf-through-http',
    firmware: 'ovmf-ipv4',
    name: 'OVMF x64 that tries PXE first, with `boot.through: uefi-http`',
    files: ['talos-amd64.efi'],
    intent: { kind: 'boot', through: 'uefi-http' },
    beside: ['silent'],
  },
];

/** The DHCP server configurations for boot methods that name none. */
export const usualLans = ['silent', 'option-60', 'stale'] as const satisfies readonly Lan[];

/** One machine, powered on once. */
export interface Run {
  readonly id: string;
  readonly way: BootMethod;
  readonly lan: Lan;
  readonly isUnknownMachine: boolean;
}

const runsOf = (chosen: readonly BootMethod[]): readonly Run[] =>
  chosen.flatMap((method) =>
    (method.beside ?? usualLans).map((lan) => ({
      id: `${method.id}-${lan}`,
      way: method,
      lan,
      isUnknownMachine: false,
    })),
  );

/** The order determines each machine's addresses, which appear in the captures. Append new runs at the end. */
export const runs: readonly Run[] = [
  ...runsOf(bootMethods.filter(({ beside }) => beside === undefined).toReversed()),
  ...bootMethods
    .filter(({ id }) => id === 'ovmf-pxe')
    .map((method) => ({ id: `${method.id}-stranger`, way: method, lan: 'silent' as const, isUnknownMachine: true })),
  ...runsOf(bootMethods.filter(({ beside }) => beside !== undefined)),
];
