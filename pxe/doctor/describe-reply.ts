import { noAddress } from '../dhcp/dhcp-packet.ts';
import { optionValue } from '../dhcp/option-table.ts';
import type { ServerReply } from './probe-dhcp.ts';

/** The relevant fields of a reply. */
export interface ReplyFacts {
  /** Option 54, or else the datagram's source address. */
  readonly server: string;
  readonly hasServerIdentifier: boolean;
  /** Absent for a ProxyDHCP server. */
  readonly offeredAddress?: string;
  readonly bootFile?: string;
  readonly vendorClass?: 'PXEClient' | 'HTTPClient';
  /** Bit 3 of PXE discovery control is set: the client uses this reply's boot file directly. */
  readonly skipsDiscovery: boolean;
}

export function parseReply({ from, packet }: ServerReply): ReplyFacts {
  const { options, yiaddr } = packet;
  const server = optionValue(options, 'serverIdentifier');
  const named = optionValue(options, 'vendorClass') ?? '';
  const vendorClass = (['PXEClient', 'HTTPClient'] as const).find((name) => named.startsWith(name));
  const bootFile = optionValue(options, 'bootFileName') || packet.file;
  const control = optionValue(options, 'vendorSpecific')?.find(([code]) => code === 6)?.[1][0] ?? 0;
  return {
    server: server ?? from,
    hasServerIdentifier: server !== undefined,
    skipsDiscovery: (control & 8) !== 0,
    ...(yiaddr === noAddress ? {} : { offeredAddress: yiaddr }),
    ...(bootFile === '' ? {} : { bootFile }),
    ...(vendorClass === undefined ? {} : { vendorClass }),
  };
}

/**
 * Describes how the simulated firmware would react to a reply. EDK2 ranks offers in this order: an address with options
 * 60 and 43, an address plus a proxy offer with 43, an address with option 60 only, an address plus a proxy offer with
 * option 60 only, an address with a file name (NetworkPkg/UefiPxeBcDxe).
 */
export function describeReply(answer: ServerReply): string {
  const { asker } = answer;
  const facts = parseReply(answer);
  const isUefi = asker.architecture !== 0;
  if (isUefi && !facts.hasServerIdentifier) return 'ignores the offer: UEFI requires a server identifier (option 54)';
  if (asker.transport === 'http') return describeForHttp(facts);
  if (facts.vendorClass !== 'PXEClient') {
    if (facts.offeredAddress === undefined) return 'ignores the offer: it has no address and is not a ProxyDHCP offer';
    if (facts.bootFile === undefined) return 'accepts the address';
    return `accepts the address, and boots ${facts.bootFile} if no ProxyDHCP server responds`;
  }
  if (facts.skipsDiscovery && facts.bootFile !== undefined) return `boots ${facts.bootFile}`;
  return `queries ${facts.server} on port 4011, and fails with PXE-E16 if it does not respond`;
}

function describeForHttp({ vendorClass, bootFile, offeredAddress }: ReplyFacts): string {
  if (vendorClass === 'HTTPClient' && bootFile !== undefined) return `boots ${bootFile}`;
  return offeredAddress === undefined ? 'ignores the offer: it is not an HTTP boot offer' : 'accepts the address';
}
