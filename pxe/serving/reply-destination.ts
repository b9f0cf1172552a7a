import type { Endpoint } from '../../core/ports.ts';
import type { DhcpService } from '../decision/identify-client.ts';
import { dhcpMessage, relayOption } from '../dhcp/dhcp-option.ts';
import { type DhcpPacket, noAddress } from '../dhcp/dhcp-packet.ts';
import { relayOptionOf } from '../dhcp/relay-option-of.ts';

const serverPort = 67;
const clientPort = 68;
export const limitedBroadcast = '255.255.255.255';

/**
 * Determines where a reply goes (RFC 2131 section 4.1). A relay gets it on port 67, or on its source port if it
 * requests that (RFC 8357). A client on port 4011 has an address and gets it at its source port: 4011 for EDK2, 68 for
 * iPXE. A client without an address cannot answer ARP and gets a broadcast. So does a client that gets a NAK, as its
 * address may be unreachable.
 */
export function replyDestination(
  request: DhcpPacket,
  from: Endpoint,
  service: DhcpService,
  message?: number,
): Endpoint {
  if (request.giaddr !== noAddress) {
    return {
      address: request.giaddr,
      port: relayOptionOf(request, relayOption.sourcePort) === undefined ? serverPort : from.port,
    };
  }
  if (service === 'proxyDhcp') return from;
  if (request.ciaddr !== noAddress && message !== dhcpMessage.nak) return { address: request.ciaddr, port: clientPort };
  return { address: limitedBroadcast, port: clientPort };
}
