import type { Fact } from '../../core/machines/rack.ts';
import { parseIpv4 } from '../../core/values/ipv4.ts';
import { dhcpMessage, dhcpOption } from '../dhcp/dhcp-option.ts';
import { bootRequest, type DhcpPacket, macOf, messageTypeOf, noAddress } from '../dhcp/dhcp-packet.ts';

/**
 * Extracts a machine's address from its DHCPREQUEST: option 50 when it takes a lease, ciaddr when it renews (RFC 2131
 * section 4.3.2). Both firmware and the running OS send one, so Rackwright learns Talos's address without being the
 * DHCP server.
 */
export function seenAddress(packet: DhcpPacket): (Fact & { kind: 'address' }) | undefined {
  if (packet.op !== bootRequest || messageTypeOf(packet) !== dhcpMessage.request) return undefined;
  const mac = macOf(packet);
  const requested = packet.options.get(dhcpOption.requestedAddress)?.join('.') ?? noAddress;
  const address = packet.ciaddr === noAddress ? requested : packet.ciaddr;
  if (mac === undefined || address === noAddress || parseIpv4(address) === undefined) return undefined;
  return { kind: 'address', mac, address };
}
