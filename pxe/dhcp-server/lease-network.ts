import { type Ipv4Subnet, parseIpv4, parseIpv4Subnet, subnetContains } from '../../core/values/ipv4.ts';
import type { MacAddress } from '../../core/values/mac-address.ts';
import type { Millis } from '../../core/values/millis.ts';
import { relayOption } from '../dhcp/dhcp-option.ts';
import { type DhcpPacket, noAddress } from '../dhcp/dhcp-packet.ts';
import { ipv4OfBytes } from '../dhcp/ipv4-bytes.ts';
import { optionValue } from '../dhcp/option-table.ts';
import { relayOptionOf } from '../dhcp/relay-option-of.ts';

/** A subnet in which addresses are leased: the local one, or one behind a relay. Addresses are dotted quads. */
export interface LeaseNetworkOptions {
  /** Such as `10.20.0.0/24`. */
  readonly subnet: string;
  /** First and last address of the pool, both in the subnet. */
  readonly pool: { readonly first: string; readonly last: string };
  /** Static reservations. They may be inside the pool. */
  readonly reservations?: readonly { readonly mac: MacAddress; readonly address: string; readonly hostName?: string }[];
  /** Addresses that are never leased, such as the server's own, the gateway and the VIP. */
  readonly excluded?: readonly string[];
  readonly gateway?: string;
  readonly nameservers?: readonly string[];
  /** IP addresses only: the DHCP option cannot carry hostnames. */
  readonly timeServers?: readonly string[];
  readonly domainName?: string;
  readonly leaseTime: Millis;
}

/** A subnet's options, parsed for per-packet lookups. */
export interface LeaseNetwork {
  readonly options: LeaseNetworkOptions;
  readonly subnet: Ipv4Subnet;
  readonly first: number;
  readonly last: number;
  readonly reserved: ReadonlyMap<string, { readonly address: number; readonly hostName?: string }>;
  /** Addresses excluded from the pool. */
  readonly withheld: ReadonlySet<number>;
}

/** Parses a subnet's options. They come from a validated rack file; invalid addresses are skipped. */
export function leaseNetwork(options: LeaseNetworkOptions): LeaseNetwork {
  const subnet = parseIpv4Subnet(options.subnet) ?? { network: 0, prefixLength: 32 };
  const reserved = new Map(
    (options.reservations ?? []).flatMap(({ mac, address, hostName }) => {
      const value = parseIpv4(address);
      if (value === undefined || !subnetContains(subnet, value)) return [];
      return [[mac, { address: value, ...(hostName === undefined ? {} : { hostName }) }] as const];
    }),
  );
  const taken = [...(options.excluded ?? []), options.gateway].map((text) =>
    text === undefined ? undefined : parseIpv4(text),
  );
  const size = 2 ** (32 - subnet.prefixLength);
  return {
    options,
    subnet,
    first: Math.max(parseIpv4(options.pool.first) ?? 1, subnet.network),
    last: Math.min(parseIpv4(options.pool.last) ?? 0, subnet.network + size - 1),
    reserved,
    withheld: new Set([
      subnet.network,
      subnet.network + size - 1,
      ...taken.filter((value) => value !== undefined),
      ...reserved.values().map(({ address }) => address),
    ]),
  };
}

/**
 * Determines the client's subnet. For a relayed request it is the selected one (RFC 3527, RFC 3011), or else that of
 * the relay's address. Renewals arrive directly, even from behind a relay, and belong to the subnet of the client's
 * address. All other clients are in the local subnet whatever they claim, so that they cannot take other subnets'
 * addresses.
 */
export function networkOfRequest(
  request: DhcpPacket,
  networks: readonly LeaseNetwork[],
  serverAddress: string,
): LeaseNetwork | undefined {
  const networkOf = (address: string) => {
    const value = parseIpv4(address) ?? 0;
    return networks.find(({ subnet }) => subnetContains(subnet, value));
  };
  if (request.giaddr === noAddress) return networkOf(request.ciaddr) ?? networkOf(serverAddress);
  const link = relayOptionOf(request, relayOption.linkSelection);
  if (link?.length === 4) return networkOf(ipv4OfBytes(link));
  return networkOf(optionValue(request.options, 'subnetSelection') ?? request.giaddr);
}
