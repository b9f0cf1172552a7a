import { formatHex } from '../../core/values/format-hex.ts';
import type { MacAddress } from '../../core/values/mac-address.ts';
import { dhcpOption } from '../dhcp/dhcp-option.ts';
import { bootRequest, type DhcpPacket, macOf } from '../dhcp/dhcp-packet.ts';
import { optionValue } from '../dhcp/option-table.ts';
import { bytesOfText, textOfBytes } from '../wire-text.ts';
import { type Architecture, clientArchitecture } from './client-architecture.ts';

/** The service that received the request: DHCP on port 67, or ProxyDHCP on port 4011 (PXE specification). */
export type DhcpService = 'dhcp' | 'proxyDhcp';

/** The software that sent the request, and its transport. */
export type ClientFirmware = 'uefi-http' | 'uefi-pxe' | 'bios-pxe' | 'bios-http' | 'u-boot' | 'ipxe' | 'other';

/** The facts extracted from a boot request. */
export interface BootClient {
  readonly mac: MacAddress;
  /** SMBIOS UUID, lower case; firmware may send none. */
  readonly uuid?: string;
  /** The list in option 93, as sent. */
  readonly architectures: readonly number[];
  readonly firmware: ClientFirmware;
  /** Absent if Talos supports none of `architectures`. */
  readonly architecture?: Architecture;
  readonly service: DhcpService;
  /** PCI vendor and device ID of the NIC, as iPXE reports them: `1af4:1000`. */
  readonly networkCard?: string;
}

export type Identification =
  | { readonly kind: 'client'; readonly client: BootClient }
  /** Not a boot request. This is not an error. */
  | { readonly kind: 'ignored'; readonly reason: string }
  /** A boot request that cannot be served. */
  | { readonly kind: 'unusable'; readonly reason: string };

/** Identifies a PXE client (option 60 `PXEClient…`) or a UEFI HTTP boot client (`HTTPClient…`). */
export function identifyClient(packet: DhcpPacket, service: DhcpService): Identification {
  if (packet.op !== bootRequest) return { kind: 'ignored', reason: 'a reply from another server' };
  const transport = transportOf(packet);
  if (transport === undefined) return { kind: 'ignored', reason: 'not a PXE or HTTP boot client' };
  const mac = macOf(packet);
  if (mac === undefined) return { kind: 'unusable', reason: 'boot client without an Ethernet address' };
  const architectures = architecturesOf(packet);
  if (architectures.length === 0) {
    return { kind: 'unusable', reason: `boot client ${mac} did not send its architecture (option 93)` };
  }
  const uuid = uuidOf(packet);
  const networkCard = networkCardOf(packet);
  let architecture: Architecture | undefined;
  for (const type of architectures) architecture ??= clientArchitecture(type).architecture;
  return {
    kind: 'client',
    client: {
      mac,
      ...(uuid === undefined ? {} : { uuid }),
      architectures,
      firmware: firmwareOf(packet, clientArchitecture(architectures[0] ?? -1).firmware, transport),
      ...(architecture === undefined ? {} : { architecture }),
      service,
      ...(networkCard === undefined ? {} : { networkCard }),
    },
  };
}

function transportOf(packet: DhcpPacket): 'pxe' | 'http' | undefined {
  const vendorClass = packet.options.get(dhcpOption.vendorClass);
  if (vendorClass === undefined) return undefined;
  if (startsWith(vendorClass, pxeClient)) return 'pxe';
  return startsWith(vendorClass, httpClient) ? 'http' : undefined;
}

const pxeClient = bytesOfText('PXEClient');
const httpClient = bytesOfText('HTTPClient');

function startsWith(bytes: Uint8Array, beginning: Uint8Array): boolean {
  for (let at = 0; at < beginning.length; at += 1) if (bytes[at] !== beginning[at]) return false;
  return true;
}

/**
 * iPXE identifies itself in option 77, with or without the length prefix of RFC 3004. Newer builds also send option
 * 175.
 */
function firmwareOf(
  packet: DhcpPacket,
  firmware: 'bios' | 'uefi' | 'u-boot' | 'other',
  transport: 'pxe' | 'http',
): ClientFirmware {
  const userClass = packet.options.get(dhcpOption.userClass);
  if (packet.options.has(dhcpOption.ipxe) || (userClass && textOfBytes(userClass).includes('iPXE'))) return 'ipxe';
  return firmware === 'bios' || firmware === 'uefi' ? `${firmware}-${transport}` : firmware;
}

function architecturesOf(packet: DhcpPacket): readonly number[] {
  return optionValue(packet.options, 'clientArchitecture') ?? [];
}

/** iPXE's sub-option 177: bus type 1 for PCI, vendor, device. */
function networkCardOf(packet: DhcpPacket): string | undefined {
  const value = optionValue(packet.options, 'ipxe')?.find(([code]) => code === 177)?.[1];
  if (value?.length !== 5 || value[0] !== 1) return undefined;
  return formatHex(value, [1, 2, ':', 3, 4]);
}

/**
 * Formats option 97 as an SMBIOS UUID: type 0, then a GUID whose first three fields are little-endian. `undefined` for
 * any other form, including the empty option that some firmware sends.
 */
export function uuidOf(packet: DhcpPacket): string | undefined {
  const value = packet.options.get(dhcpOption.clientMachineIdentifier);
  if (value?.length !== 17 || value[0] !== 0) return undefined;
  return formatHex(value, guidLayout);
}

/** Positions of the GUID's octets, after the type octet. */
const guidLayout = [4, 3, 2, 1, '-', 6, 5, '-', 8, 7, '-', 9, 10, '-', 11, 12, 13, 14, 15, 16];
