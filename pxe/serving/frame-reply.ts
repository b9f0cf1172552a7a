import { dhcpOption } from '../dhcp/dhcp-option.ts';
import { bootReply as bootReplyOp, type DhcpPacket, noAddress } from '../dhcp/dhcp-packet.ts';
import { encodeDhcp } from '../dhcp/encode-dhcp.ts';
import { OptionList } from '../dhcp/option-list.ts';
import { encodedOption } from '../dhcp/option-table.ts';

/** A client without an address can only receive broadcasts (RFC 2131 section 2). */
const broadcastFlag = 0x8000;

type EncodedOptions = readonly (readonly [code: number, bytes: Uint8Array])[];

/** The fields that tell a client where its boot file is. */
export interface BootFields {
  readonly siaddr: string;
  readonly sname: string;
  readonly file: string;
  /** The boot file options. They come last, because EDK2 writes a zero after option 67. */
  readonly options: EncodedOptions;
}

export interface ReplyParts {
  /** Value of option 53. */
  readonly message: number;
  readonly serverIdentifier: string;
  readonly yiaddr?: string;
  readonly ciaddr?: string;
  readonly options?: EncodedOptions;
  readonly boot?: BootFields | undefined;
}

/**
 * Builds a reply that all clients accept: options 53 and 54 first, the client's identifiers echoed (option 61 per RFC
 * 6842, 97 per PXE 2.1, 118 per RFC 3011), and the relay's option 82 last (RFC 3046 section 2.2).
 */
export function frameReply(request: DhcpPacket, parts: ReplyParts): DhcpPacket {
  const { boot } = parts;
  const options = new OptionList();
  const add = ([code, value]: readonly [number, Uint8Array]) => options.set(code, value);
  add(encodedOption('messageType', parts.message));
  add(encodedOption('serverIdentifier', parts.serverIdentifier));
  for (const option of parts.options ?? []) add(option);
  const echo = (code: number) => {
    const value = request.options.get(code);
    if (value !== undefined) options.set(code, value);
  };
  echo(dhcpOption.clientMachineIdentifier);
  echo(dhcpOption.clientIdentifier);
  echo(dhcpOption.subnetSelection);
  for (const option of boot?.options ?? []) add(option);
  echo(dhcpOption.relayAgentInformation);
  return {
    op: bootReplyOp,
    htype: request.htype,
    hops: 0,
    xid: request.xid,
    secs: 0,
    flags: broadcastFlag,
    ciaddr: parts.ciaddr ?? noAddress,
    yiaddr: parts.yiaddr ?? noAddress,
    siaddr: boot?.siaddr ?? noAddress,
    giaddr: request.giaddr,
    chaddr: request.chaddr,
    sname: boot?.sname ?? '',
    file: boot?.file ?? '',
    options,
  };
}

/**
 * Encodes a reply within the client's maximum size. If it is too long, options overflow into `sname` (which duplicates
 * siaddr), then also into `file` (which duplicates option 67), and finally the echoed identifiers are dropped.
 */
export function encodeReply(request: DhcpPacket, reply: DhcpPacket): Uint8Array {
  const maximum = maximumSizeBytes(request);
  const bytes = encodeDhcp(reply, maximum);
  return bytes.length <= maximum ? bytes : (encodeTightly(reply, maximum) ?? bytes);
}

function encodeTightly(reply: DhcpPacket, maximum: number): Uint8Array | undefined {
  const withoutEchoes = new Map(reply.options);
  withoutEchoes.delete(dhcpOption.clientIdentifier);
  withoutEchoes.delete(dhcpOption.clientMachineIdentifier);
  const file = reply.options.has(dhcpOption.bootFileName) ? '' : reply.file;
  return [
    { ...reply, sname: '' },
    { ...reply, sname: '', file },
    { ...reply, options: withoutEchoes },
    { ...reply, sname: '', file, options: withoutEchoes },
  ]
    .map((way) => encodeDhcp(way, maximum))
    .find((bytes) => bytes.length <= maximum);
}

/**
 * The client's maximum message size. Option 57 includes the IP and UDP headers and defaults to 576 (RFC 2132 section
 * 9.10). EDK2 sends it byte-swapped (65280 for 255) and drops messages larger than one Ethernet frame.
 */
export function maximumSizeBytes(request: DhcpPacket): number {
  const [high = 0, low = 0] = request.options.get(dhcpOption.maximumMessageSize) ?? [];
  return Math.min(Math.max(256 * high + low, 576), 1500) - 28;
}
