import type { FirmwareScenario } from '../scenario.ts';
import { type DhcpMessage, ipv4Text, optionOf, textOf } from './dhcp-wire.ts';

/** How firmware interprets a DHCP reply during network boot. */
export type Offer =
  /** `boot` is set when the same reply is also a boot offer. */
  | { readonly kind: 'address'; readonly address: string; readonly server: string; readonly boot?: BootOffer }
  | BootOffer
  | { readonly kind: 'ignored'; readonly reason: string };

type BootOffer =
  | { readonly kind: 'file'; readonly server: string; readonly file: string }
  | { readonly kind: 'url'; readonly url: string }
  /** A boot server that must be queried on port 4011 first. */
  | { readonly kind: 'ask-4011'; readonly server: string }
  /** PXE-E21: a boot menu was announced but not sent. */
  | { readonly kind: 'cancelled' };

interface OfferContext {
  readonly xid: number;
  readonly mac: string;
  readonly sizeBytes: number;
  readonly expected: 2 | 5;
}

const ignored = (reason: string): Offer & { readonly kind: 'ignored' } => ({ kind: 'ignored', reason });
const maxPacketBytes = 1472;

/**
 * Evaluates a DHCP reply as strictly as EDK2 (Dhcp4Io.c, PxeBcDhcp4.c, HttpBootDhcp4.c). A reply without a server
 * identifier is dropped, one without the right vendor class is not a boot offer, and the vendor options decide whether
 * port 4011 is queried. `expected` is the message type: 2 for an OFFER, 5 for an ACK.
 */
export function evaluateOffer(
  reply: DhcpMessage,
  context: OfferContext,
  transport: FirmwareScenario['transport'],
): Offer {
  if (reply.op !== 2) return ignored('it is not a reply');
  if (reply.xid !== context.xid || reply.mac !== context.mac) return ignored('it is for another client');
  if (context.sizeBytes > maxPacketBytes) return ignored(`it is longer than ${maxPacketBytes} bytes`);
  if (optionOf(reply, 53)?.[0] !== context.expected) return ignored('option 53 is missing or of another type');
  const serverId = optionOf(reply, 54);
  if (serverId?.length !== 4 || serverId.every((octet) => octet === 0)) return ignored('option 54 is missing');
  const server = ipv4Text(serverId);
  const boot = evaluateBootOffer(reply, server, context, transport);
  if (reply.yiaddr === '0.0.0.0') return boot;
  const { yiaddr: address } = reply;
  return { kind: 'address', address, server, ...(boot.kind === 'ignored' ? {} : { boot }) };
}

function evaluateBootOffer(
  reply: DhcpMessage,
  server: string,
  { expected }: OfferContext,
  transport: FirmwareScenario['transport'],
): BootOffer | (Offer & { readonly kind: 'ignored' }) {
  const vendorClass = textOf(optionOf(reply, 60) ?? new Uint8Array());
  if (!vendorClass.startsWith(transport === 'http' ? 'HTTPClient' : 'PXEClient')) {
    return ignored('option 60 does not match the vendor class of the request');
  }
  const named = textOf(optionOf(reply, 67) ?? new Uint8Array());
  const file = named === '' ? reply.file : named;
  if (transport === 'http') {
    return /^http:\/\/\d+\.\d+\.\d+\.\d+[:/]/.test(file)
      ? { kind: 'url', url: file }
      : ignored('option 67 is not an http URL with a literal address');
  }
  const bootServer = reply.siaddr === '0.0.0.0' ? server : reply.siaddr;
  if (expected === 5) {
    return file === '' ? ignored('it names no file') : { kind: 'file', server: bootServer, file };
  }
  const control = discoveryControl(optionOf(reply, 43));
  if (control === undefined) return { kind: 'ask-4011', server };
  if ((control & 8) === 0) return { kind: 'cancelled' };
  return file === '' ? { kind: 'ask-4011', server } : { kind: 'file', server: bootServer, file };
}

/** PXE 2.1 sub-option 6 of option 43; `undefined` without one. */
function discoveryControl(vendorOptions: Uint8Array | undefined): number | undefined {
  if (vendorOptions === undefined) return undefined;
  for (let at = 0; at + 1 < vendorOptions.length && vendorOptions[at] !== 255; ) {
    const length = vendorOptions[at + 1] ?? 0;
    if (vendorOptions[at] === 6 && length === 1) return vendorOptions[at + 2];
    at += 2 + length;
  }
  return undefined;
}
