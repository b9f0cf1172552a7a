import { type Millis, seconds } from '../../core/values/millis.ts';
import { noAddress } from '../dhcp/dhcp-packet.ts';
import { optionValue } from '../dhcp/option-table.ts';
import { type ProbeDhcpOptions, probeDhcpServers } from './probe-dhcp.ts';

/** dnsmasq probes an address for three seconds before it offers it. */
const offerTimeout: Millis = seconds(5);

export interface FoundDhcpServer {
  readonly server: string;
  /** The address that it offered. */
  readonly offered: string;
}

/** Finds the other servers that offer addresses on this address's network. Takes five seconds. */
export async function findDhcpServers(
  options: Omit<ProbeDhcpOptions, 'waitTimeout'>,
): Promise<readonly FoundDhcpServer[]> {
  const answers = await probeDhcpServers({ ...options, waitTimeout: offerTimeout });
  const found = answers
    .filter(({ packet }) => packet.yiaddr !== noAddress)
    .map(({ packet, from }) => ({
      server: optionValue(packet.options, 'serverIdentifier') ?? from,
      offered: packet.yiaddr,
    }))
    .filter(({ server }) => server !== options.address);
  return [...new Map(found.map((one) => [one.server, one])).values()];
}
