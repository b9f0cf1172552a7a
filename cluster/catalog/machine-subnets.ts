import { subnetsOf } from '../../core/rack-spec/rack-network.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { parseIpv4, renderIpv4 } from '../../core/values/ipv4.ts';

/** The subnets in which the rack file gives a machine a static address, starting with the node subnets. */
export function machineSubnets({ network, storage, machines }: RackSpec): readonly string[] {
  const links = machines.flatMap(({ network: own }) => [...(own?.vlans ?? []), ...(own?.links ?? [])]);
  const others = links.flatMap(({ address }) => (address === undefined ? [] : subnetOf(address)));
  return [
    ...new Set([
      ...subnetsOf({ network }).map(({ subnet }) => subnet),
      ...(storage?.network === undefined ? [] : [storage.network]),
      ...others,
    ]),
  ];
}

/** Converts `10.30.0.11/24` to `10.30.0.0/24`. */
function subnetOf(interfaceAddress: string): string {
  const [host = '', prefixLength = '32'] = interfaceAddress.split('/');
  const address = parseIpv4(host) ?? 0;
  return `${renderIpv4(address - (address % 2 ** (32 - Number(prefixLength))))}/${prefixLength}`;
}
