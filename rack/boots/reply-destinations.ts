import type { NetworkInterface } from '../../core/ports.ts';
import { subnetsOf } from '../../core/rack-spec/rack-network.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { isHostOf, parseIpv4, parseIpv4Subnet } from '../../core/values/ipv4.ts';

/** Returns a test for allowed DHCP reply destinations: hosts in a served subnet, and relays listed in the rack file. */
export function allowedReplyDestinations(
  { network, boot }: Pick<RackSpec, 'network' | 'boot'>,
  interfaces: readonly NetworkInterface[],
): (address: string) => boolean {
  const served = interfaces.filter(({ name }) => name === network.interface || boot.interfaces.includes(name));
  const subnets = [
    ...subnetsOf({ network }).map(({ subnet }) => subnet),
    ...boot.relayedPools.map(({ subnet }) => subnet),
    ...served.flatMap(({ ipv4 }) => ipv4.map(({ address, prefixLength }) => `${address}/${prefixLength}`)),
  ].flatMap((text) => parseIpv4Subnet(text) ?? []);
  const relays = new Set(boot.relays);
  return (address) => {
    const value = parseIpv4(address);
    return relays.has(address) || (value !== undefined && subnets.some((subnet) => isHostOf(subnet, value)));
  };
}
