/** NTP counts seconds since 1900, as 32 bits plus a 32-bit fraction (RFC 5905, section 6). */
const from1900 = 2_208_988_800;
const packetBytes = 48;
/** No leap warning, version 4, mode 3: a client. */
const clientHeader = 0x23;

export interface SntpAnswer {
  /** The cookie of the request, as echoed by the server. */
  readonly cookie: Uint8Array;
  /** The server's receive and transmit times, in milliseconds since 1970. */
  readonly receivedAt: number;
  readonly sentAt: number;
}

/** Encodes a time request. The response echoes the eight bytes of the cookie (RFC 4330, section 5). */
export function encodeSntpQuery(cookie: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(packetBytes);
  bytes[0] = clientHeader;
  bytes.set(cookie.subarray(0, 8), 40);
  return bytes;
}

/**
 * Encodes the response to a client request; `now` is in milliseconds since 1970. Returns `undefined` if the packet is
 * not a request.
 */
export function encodeSntpAnswer(question: Uint8Array, now: number): Uint8Array | undefined {
  const header = question[0] ?? 0;
  if (question.byteLength < packetBytes || (header & 7) !== 3) return undefined;
  const bytes = new Uint8Array(packetBytes);
  // The request's version, and mode 4 (server). The stratum is high because this clock is not a reference.
  bytes.set([(header & 0x38) | 4, 10]);
  bytes.set(question.subarray(40, 48), 24);
  const view = new DataView(bytes.buffer);
  for (const at of [16, 32, 40]) {
    view.setUint32(at, Math.floor(now / 1000) + from1900);
    view.setUint32(at + 4, ((now % 1000) / 1000) * 2 ** 32);
  }
  return bytes;
}

/**
 * Decodes a server response. Returns `undefined` for any other packet, and for a server that is unsynchronized (leap
 * indicator 3) or refuses (stratum 0, kiss-o'-death).
 */
export function decodeSntpAnswer(bytes: Uint8Array): SntpAnswer | undefined {
  if (bytes.byteLength < packetBytes) return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const [header, stratum] = [view.getUint8(0), view.getUint8(1)];
  const isServer = (header & 7) === 4;
  if (!isServer || header >> 6 === 3 || stratum === 0 || stratum > 15) return undefined;
  return { cookie: bytes.slice(24, 32), receivedAt: timeAt(view, 32), sentAt: timeAt(view, 40) };
}

/** The seconds wrap in 2036, so a value that would be before 1968 belongs to the next era (RFC 4330, section 3). */
function timeAt(view: DataView, at: number): number {
  const seconds = view.getUint32(at);
  const since1900 = seconds >= 0x80000000 ? seconds : seconds + 2 ** 32;
  return (since1900 - from1900) * 1000 + (view.getUint32(at + 4) / 2 ** 32) * 1000;
}
