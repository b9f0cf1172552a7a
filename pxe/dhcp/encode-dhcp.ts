import { dhcpOption } from './dhcp-option.ts';
import type { DhcpOptions } from './dhcp-options.ts';
import { type DhcpPacket, headerSizeBytes, magicCookie } from './dhcp-packet.ts';
import { writeIpv4 } from './ipv4-bytes.ts';
import { type OverloadedOptions, overloadOptions } from './overload-options.ts';

/** The smallest message that BOOTP relays and ROMs are known to accept (RFC 951: 300 bytes). */
const minimumSizeBytes = 300;

/**
 * Encodes a DHCP message, padded to 300 bytes. Options keep their order, and those over 255 bytes are split (RFC 3396).
 * Options that exceed `maximumSizeBytes` overflow into `file` and `sname` if these are empty (option 52); if they still
 * do not fit, the message exceeds the maximum. `sname` is truncated to 64 and `file` to 128 single-byte characters.
 */
export function encodeDhcp(packet: DhcpPacket, maximumSizeBytes = Number.POSITIVE_INFINITY): Uint8Array {
  const plainSize = headerSizeBytes + sizeOfOptions(packet.options);
  const overloaded = plainSize <= maximumSizeBytes ? undefined : overloadToFit(packet, maximumSizeBytes);
  const size = overloaded === undefined ? plainSize : headerSizeBytes + overloaded.main.length;
  const bytes = zeros(Math.max(minimumSizeBytes, size));
  writeHeader(bytes, packet);
  if (overloaded?.sname === undefined) writeText(bytes, 44, packet.sname, 64);
  else bytes.set(overloaded.sname, 44);
  if (overloaded?.file === undefined) writeText(bytes, 108, packet.file, 128);
  else bytes.set(overloaded.file, 108);
  if (overloaded === undefined) writeOptions(bytes, packet.options);
  else bytes.set(overloaded.main, headerSizeBytes);
  return bytes;
}

/** Allocates from Node's buffer pool, which costs a fifth of a separate allocation. */
function zeros(sizeBytes: number): Uint8Array {
  const { buffer, byteOffset } = Buffer.allocUnsafe(sizeBytes).fill(0);
  return new Uint8Array(buffer, byteOffset, sizeBytes);
}

function writeHeader(bytes: Uint8Array, packet: DhcpPacket): void {
  const { xid, secs, flags } = packet;
  bytes[0] = packet.op;
  bytes[1] = packet.htype;
  bytes[2] = packet.chaddr.length;
  bytes[3] = packet.hops;
  bytes[4] = xid >>> 24;
  bytes[5] = xid >>> 16;
  bytes[6] = xid >>> 8;
  bytes[7] = xid;
  bytes[8] = secs >>> 8;
  bytes[9] = secs;
  bytes[10] = flags >>> 8;
  bytes[11] = flags;
  writeIpv4(bytes, 12, packet.ciaddr);
  writeIpv4(bytes, 16, packet.yiaddr);
  writeIpv4(bytes, 20, packet.siaddr);
  writeIpv4(bytes, 24, packet.giaddr);
  for (let at = 0; at < packet.chaddr.length; at += 1) bytes[28 + at] = packet.chaddr[at] ?? 0;
  for (let at = 0; at < 4; at += 1) bytes[236 + at] = magicCookie >>> (24 - 8 * at);
}

function writeText(bytes: Uint8Array, to: number, text: string, maximumLength: number): void {
  const length = Math.min(text.length, maximumLength);
  for (let at = 0; at < length; at += 1) bytes[to + at] = text.charCodeAt(at);
}

function overloadToFit(packet: DhcpPacket, maximumSizeBytes: number): OverloadedOptions | undefined {
  return overloadOptions(packet.options, {
    main: maximumSizeBytes - headerSizeBytes,
    ...(packet.file === '' ? { file: 128 } : {}),
    ...(packet.sname === '' ? { sname: 64 } : {}),
  });
}

/** The encoded size of the options, including the end option. */
function sizeOfOptions(options: DhcpOptions): number {
  let size = 1;
  options.forEach((value) => {
    size += value.length + 2 * Math.max(1, Math.ceil(value.length / 255));
  });
  return size;
}

/** Copies byte by byte, which is faster than calling `set` for typical short options. */
function writeOptions(bytes: Uint8Array, options: DhcpOptions): void {
  let to = headerSizeBytes;
  options.forEach((value, code) => {
    for (let from = 0; from === 0 || from < value.length; from += 255) {
      const length = Math.min(255, value.length - from);
      bytes[to] = code;
      bytes[to + 1] = length;
      for (let at = 0; at < length; at += 1) bytes[to + 2 + at] = value[from + at] ?? 0;
      to += 2 + length;
    }
  });
  bytes[to] = dhcpOption.end;
}
