import type { RackFileSpec } from '../../core/rack-spec/rack-spec.ts';
import { isHostOf, isInSubnet, parseIpv4, parseIpv4Subnet, renderIpv4 } from '../../core/values/ipv4.ts';
import { mostCommon, unanimous } from './most-common.ts';
import type { Survey } from './survey.ts';

/** Returns the rack file's `network` key. Values on which the machines differ stay in their patches. */
export function describeNetwork(survey: Survey): Partial<RackFileSpec['network']> {
  const { machines } = survey;
  const [first] = machines;
  const [home, ...routed] = subnetsOf(survey);
  const controlPlanes = machines.filter(({ facts }) => facts.role === 'controlplane');
  const endpoint = URL.parse(first.facts.endpoint ?? '');
  const vips = controlPlanes
    .flatMap(({ facts }) => facts.vips)
    .filter((one) =>
      [one, ...controlPlanes.map(({ address }) => address)].every((address) => isInSubnet(address, home?.subnet ?? '')),
    );
  const vip = vips.find((one) => one === endpoint?.hostname) ?? vips[0];
  const url = endpoint === null ? undefined : `https://${endpoint.hostname}:${endpoint.port || '443'}`;
  const nameservers = unanimous(machines.map(({ facts }) => facts.nameservers)) ?? [];
  const timeServers = unanimous(machines.map(({ facts }) => facts.timeServers)) ?? [];
  const isAddress = (text: string) => parseIpv4(text) !== undefined || /^[0-9a-f]*:[0-9a-f:]+$/.test(text);
  return {
    ...home,
    ...(routed.length > 0 && {
      subnets: routed.map(({ subnet, gateway = firstHostOf(subnet) }) => ({ subnet, gateway })),
    }),
    ...(routed.length > 0 && home?.gateway === undefined && { gateway: firstHostOf(home?.subnet ?? '') }),
    ...(vip !== undefined && { vip }),
    ...(url !== `https://${vip}:6443` && { endpoint: url }),
    ...(nameservers.length > 0 && nameservers.every(isAddress) && { nameservers: [...nameservers] }),
    ...(timeServers.length > 0 && { timeServers: [...timeServers] }),
  };
}

/** Lists the subnets of the machines' addresses, starting with that of the first control plane. */
function subnetsOf({ machines, unread }: Survey): { subnet: string; gateway?: string }[] {
  const cidrs = machines.map(
    ({ address, observation }) =>
      observation.addresses.find(({ cidr }) => cidr.startsWith(`${address}/`))?.cidr ?? address,
  );
  const known = cidrs.map(subnetAround);
  const guessed = unread.flatMap(({ addresses: [address] }) =>
    address === undefined || known.some((subnet) => isInSubnet(address, subnet)) ? [] : subnetAround(address),
  );
  const all = [...known, ...guessed];
  const widest = (subnet: string) =>
    all
      .filter((one) => isInSubnet(subnet.replace(/\/.*/, ''), one))
      .toSorted((one, other) => Number(one.split('/')[1]) - Number(other.split('/')[1]))[0] ?? subnet;
  const own = new Set([
    ...machines.flatMap(({ address, facts }) => [address, ...facts.vips]),
    ...unread.flatMap(({ addresses }) => addresses),
  ]);
  return [...new Set(all.map(widest))].map((subnet) => {
    const inside = machines.filter(({ address }) => isInSubnet(address, subnet));
    const gateway = mostCommon(
      inside.flatMap((one) => (one.gateway === undefined || own.has(one.gateway) ? [] : one.gateway)),
    );
    return { subnet, ...(gateway !== undefined && { gateway }) };
  });
}

/** Returns the subnet of an address. One that has no usable subnet, such as a /32, gets the /24 or more around it. */
function subnetAround(cidr: string): string {
  const [address = '', written = '32'] = cidr.split('/');
  for (let length = Number(written) > 30 ? 24 : Number(written); ; length -= 1) {
    const subnet = parseIpv4Subnet(`${address}/${length}`);
    if (subnet === undefined) return cidr;
    if (isHostOf(subnet, parseIpv4(address) ?? 0)) return `${renderIpv4(subnet.network)}/${length}`;
  }
}

/** A rack file needs a gateway for each routed subnet. It is used only for machines that are added later. */
const firstHostOf = (subnet: string): string => renderIpv4((parseIpv4Subnet(subnet)?.network ?? 0) + 1);
