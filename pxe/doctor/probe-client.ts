import { dhcpMessage } from '../dhcp/dhcp-option.ts';
import { bootRequest, type DhcpPacket, noAddress } from '../dhcp/dhcp-packet.ts';
import { encodedOption } from '../dhcp/option-table.ts';

/** A kind of firmware that `doctor boot` simulates. */
export interface ProbeClient {
  readonly name: string;
  readonly transport: 'pxe' | 'http';
  /** The architecture type in option 93. */
  readonly architecture: number;
}

/** The firmware common in a rack. The first two determine the result for UEFI machines. */
export const probeClients: readonly ProbeClient[] = [
  { name: 'x64 UEFI PXE', transport: 'pxe', architecture: 7 },
  { name: 'x64 UEFI HTTP', transport: 'http', architecture: 16 },
  { name: 'arm64 UEFI PXE', transport: 'pxe', architecture: 11 },
  { name: 'x86 BIOS PXE', transport: 'pxe', architecture: 0 },
];

/** Requests a broadcast reply, because no host has the offered address. */
const broadcastFlag = 0x80_00;

/** The options that PXE firmware requests (PXE 2.1 table 2-1), plus basic address options. */
const requestedOptions = [1, 3, 6, 43, 54, 60, 66, 67, 97, 128, 129];

/** The suffix of every probe UUID (ASCII `rackwdoc`), by which a Rackwright boot server recognizes probes. */
const probeUuidMarker = Uint8Array.from('rackwdoc', (letter) => letter.charCodeAt(0));
const probeUuidSuffix = '7261-636b77646f63';

/** Whether a request is a `doctor boot` probe. It is not a real machine and must not be recorded. */
export const isDoctorProbe = ({ uuid }: { readonly uuid?: string | undefined }): boolean =>
  uuid?.endsWith(probeUuidSuffix) === true;

/**
 * Builds a DISCOVER as this firmware sends it. The MAC address is random and locally administered (02:…). No REQUEST
 * follows, so no lease is taken.
 */
export function composeDiscover({ transport, architecture }: ProbeClient, randomBytes: Uint8Array): DhcpPacket {
  const view = new DataView(randomBytes.buffer, randomBytes.byteOffset, randomBytes.byteLength);
  const className = transport === 'pxe' ? 'PXEClient' : 'HTTPClient';
  const guid = Uint8Array.from([0, ...randomBytes.subarray(0, 8), ...probeUuidMarker]);
  return {
    op: bootRequest,
    htype: 1,
    hops: 0,
    xid: view.getUint32(0),
    secs: 0,
    flags: broadcastFlag,
    ciaddr: noAddress,
    yiaddr: noAddress,
    siaddr: noAddress,
    giaddr: noAddress,
    chaddr: Uint8Array.from([2, ...randomBytes.subarray(4, 9)]),
    sname: '',
    file: '',
    options: new Map([
      encodedOption('messageType', dhcpMessage.discover),
      encodedOption('maximumMessageSize', 1472),
      encodedOption('parameterRequestList', Uint8Array.from(requestedOptions)),
      encodedOption('clientMachineIdentifier', guid),
      encodedOption('clientNetworkInterface', Uint8Array.of(1, 3, 16)),
      encodedOption('clientArchitecture', [architecture]),
      encodedOption('vendorClass', `${className}:Arch:${String(architecture).padStart(5, '0')}:UNDI:003016`),
    ]),
  };
}

/** Number of random bytes needed for one DISCOVER. */
export const discoverRandomBytes = 16;
