import { type DecodedPacket, decode, encode, RECURSION_DESIRED } from 'dns-packet';

/** Encodes a query for the A records of a name, with recursion desired. `id` has 16 bits. */
export const encodeDnsQuery = (id: number, name: string): Uint8Array =>
  encode({ type: 'query', id, flags: RECURSION_DESIRED, questions: [{ type: 'A', name }] });

export interface DnsAnswer {
  readonly id: number;
  /** 0 is no error, 3 is NXDOMAIN. */
  readonly code: number;
  /** The addresses of the A records, in order. */
  readonly addresses: readonly string[];
}

/** Decodes a response, or returns `undefined` if the bytes are not a complete response. */
export function decodeDnsAnswer(bytes: Uint8Array): DnsAnswer | undefined {
  let packet: DecodedPacket;
  try {
    packet = decode(Buffer.from(bytes));
  } catch {
    return undefined;
  }
  // The library reads past the end of a truncated last record.
  if (packet.type !== 'response' || decode.bytes > bytes.length) return undefined;
  const { id = 0, flags = 0, answers = [] } = packet;
  return { id, code: flags & 15, addresses: answers.flatMap((answer) => (answer.type === 'A' ? [answer.data] : [])) };
}
