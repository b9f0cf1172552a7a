import type { Architecture } from './client-architecture.ts';
import type { BootClient, ClientFirmware } from './identify-client.ts';

/** Paths of the Talos UKIs, by architecture. */
export interface Ukis {
  readonly amd64?: string | undefined;
  readonly arm64?: string | undefined;
}

/** Kernel command lines by architecture, where one is available separately from the UKI. */
export type CommandLines = Readonly<Partial<Record<Architecture, string>>>;

export type Transport = 'tftp' | 'http';

/**
 * `linux` and `initrd` are sections of the UKI, served separately to iPXE, which would replace the command line
 * embedded in a whole UKI with its own load options.
 */
export type BootFileKind = 'uki' | 'network-loader' | 'ipxe-script' | 'linux' | 'initrd' | DiskScript;

/** iPXE scripts that boot from disk, by exiting to the firmware or by booting the first disk directly. */
export type DiskScript = 'exit' | 'sanboot';

/** One file that can be offered to a machine. */
export interface BootFile {
  readonly kind: BootFileKind;
  readonly firmware: ClientFirmware;
  /** The option 93 architecture types that it is offered to. */
  readonly architectures: readonly number[];
  readonly transport: Transport;
  /** The name on the wire, not a path. The content is derived from the UKI of `source`, or is an iPXE binary. */
  readonly name: string;
  /** The architecture of the UKI that it is derived from or chainloads. Absent if it is unrelated to a UKI. */
  readonly source?: Architecture;
}

/** A name that is advertised but never served. Firmware that gets "file not found" boots from disk immediately. */
export const missingBootFile = 'boot-from-disk.efi';

/**
 * The boot-file table: which client gets which file, over which transport. It is the only source of advertised and
 * served names. EFI executables end in `.efi` because OVMF's HTTP boot otherwise relies on the content type. U-Boot
 * runs the same executable (bootefi). A `network-loader` is iPXE, which then sends its own request as `ipxe`; it is
 * used for BIOS machines, and for UEFI machines if configured.
 */
export const bootFiles: readonly BootFile[] = [
  row('uki', 'uefi-pxe', [7, 9], 'tftp', 'talos-amd64.efi', 'amd64'),
  row('uki', 'uefi-http', [16], 'http', 'talos-amd64.efi', 'amd64'),
  row('uki', 'uefi-pxe', [11], 'tftp', 'talos-arm64.efi', 'arm64'),
  row('uki', 'uefi-http', [19], 'http', 'talos-arm64.efi', 'arm64'),
  row('uki', 'u-boot', [22], 'tftp', 'talos-arm64.efi', 'arm64'),
  row('uki', 'u-boot', [24], 'http', 'talos-arm64.efi', 'arm64'),
  row('network-loader', 'bios-pxe', [0], 'tftp', 'undionly.kpxe', 'amd64'),
  row('network-loader', 'uefi-pxe', [7, 9], 'tftp', 'snponly.efi', 'amd64'),
  row('network-loader', 'uefi-http', [16], 'http', 'snponly.efi', 'amd64'),
  row('network-loader', 'uefi-pxe', [11], 'tftp', 'snponly-arm64.efi', 'arm64'),
  row('network-loader', 'uefi-http', [19], 'http', 'snponly-arm64.efi', 'arm64'),
  row('ipxe-script', 'ipxe', [0, 7, 9], 'http', 'talos-amd64.ipxe', 'amd64'),
  row('linux', 'ipxe', [0, 7, 9], 'http', 'talos-amd64.linux', 'amd64'),
  row('initrd', 'ipxe', [0, 7, 9], 'http', 'talos-amd64.initrd', 'amd64'),
  row('ipxe-script', 'ipxe', [11], 'http', 'talos-arm64.ipxe', 'arm64'),
  row('linux', 'ipxe', [11], 'http', 'talos-arm64.linux', 'arm64'),
  row('initrd', 'ipxe', [11], 'http', 'talos-arm64.initrd', 'arm64'),
  row('exit', 'ipxe', [0, 7, 9, 11], 'http', 'exit.ipxe'),
  row('sanboot', 'ipxe', [0, 7, 9, 11], 'http', 'sanboot.ipxe'),
];

/** Returns the rows that match a client, in table order. */
export function bootFilesFor({ firmware, architectures }: BootClient): readonly BootFile[] {
  const rows = byFirmware.get(firmware) ?? [];
  return rows.filter((file) => architectures.some((type) => file.architectures.includes(type)));
}

/** An index, because the lookup runs for every packet. */
const byFirmware = Map.groupBy(bootFiles, ({ firmware }) => firmware);

/** Returns the rows with this name and transport. They have the same content but match different clients. */
export function bootFilesNamed(transport: Transport, name: string): readonly BootFile[] {
  return bootFiles.filter((file) => file.transport === transport && file.name === name);
}

function row(
  kind: BootFileKind,
  firmware: ClientFirmware,
  architectures: readonly number[],
  transport: Transport,
  name: string,
  source?: Architecture,
): BootFile {
  return { kind, firmware, architectures, transport, name, ...(source === undefined ? {} : { source }) };
}
