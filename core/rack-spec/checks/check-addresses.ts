import { isHostOf, isInSubnet, parseIpv4, parseIpv4Subnet, subnetContains, subnetsOverlap } from '../../values/ipv4.ts';
import { plural } from '../../values/plural.ts';
import { canonicalUuid } from '../../values/smbios-uuid.ts';
import { extraLinksOf } from '../keys/machine-network.ts';
import { parseAddressRange } from '../keys/scalars.ts';
import { type MachineSubnet, subnetOf } from '../rack-network.ts';
import type { RackFileSpec } from '../rack-spec.ts';
import { type ReportIssue, renderPath } from './report-issue.ts';

type Path = readonly (string | number)[];

/** Checks that every address is a host address in `network.subnet` or in one of `network.subnets`. */
export function checkSubnet(spec: RackFileSpec, refuse: ReportIssue): void {
  const { network, machines } = spec;
  const check = (path: Path, text: string | undefined, home = subnetOf(spec, text ?? '')) => {
    const [subnet, value] = [parseIpv4Subnet(home.subnet), parseIpv4(text ?? '')];
    if (subnet === undefined || value === undefined || isHostOf(subnet, value)) return;
    const what = subnetContains(subnet, value) ? 'is not a host address in' : 'is outside';
    const name = home === network ? 'network.subnet' : 'its subnet';
    refuse(
      path,
      `${String(text)} ${what} ${name}; allowed: an address in ${home.subnet}, or in a subnet under network.subnets`,
    );
  };
  check(['network', 'vip'], network.vip);
  // A gateway outside its subnet is reached through an on-link route.
  for (const { path, home } of subnetsWithPaths(spec))
    if (isInSubnet(home.gateway ?? '', home.subnet)) check([...path, 'gateway'], home.gateway, home);
  for (const [index, machine] of machines.entries()) check(['machines', index, 'address'], machine.address);
  for (const { path, addresses } of rangesOf(spec)) {
    const [first = '', last] = addresses.split('-').map((part) => part.trim());
    check(path, first);
    check(path, last, subnetOf(spec, first));
  }
}

const subnetsWithPaths = ({ network }: RackFileSpec): { path: Path; home: MachineSubnet }[] => [
  { path: ['network'], home: network },
  ...(network.subnets ?? []).map((home, at) => ({ path: ['network', 'subnets', at], home })),
];

/** The address ranges that the rack file allocates from, each with its required size. */
const rangesOf = ({ classes = {}, platform }: RackFileSpec) => [
  ...Object.entries(classes).flatMap(([name, { addresses, count = 0 }]) =>
    addresses === undefined ? [] : [{ path: ['classes', name, 'addresses'], addresses, count, of: `class ${name}` }],
  ),
  ...(platform?.serviceAddresses ?? []).map((addresses, at) => ({
    path: ['platform', 'serviceAddresses', at],
    addresses,
    count: 0,
    of: 'Services',
  })),
];

/** Checks that the node, pod and service subnets do not overlap. */
export function checkOverlaps(spec: RackFileSpec, refuse: ReportIssue): void {
  const { cluster } = spec;
  const named = [
    ...subnetsWithPaths(spec).map(({ path, home }) => ({ path: [...path, 'subnet'], text: home.subnet })),
    { path: ['cluster', 'podSubnet'], text: cluster.podSubnet },
    { path: ['cluster', 'serviceSubnet'], text: cluster.serviceSubnet },
  ];
  for (const [index, { path, text }] of named.entries()) {
    for (const other of named.slice(0, index)) {
      const [mine, theirs] = [parseIpv4Subnet(text), parseIpv4Subnet(other.text)];
      if (mine === undefined || theirs === undefined || !subnetsOverlap(mine, theirs)) continue;
      refuse(
        path,
        `${text} overlaps ${renderPath(other.path)} ${other.text}; allowed: a subnet that does not overlap it`,
      );
    }
  }
}

export function checkPorts({ boot: { ports } }: RackFileSpec, refuse: ReportIssue): void {
  const udp = [
    ['dhcp', ports.dhcp],
    ['proxyDhcp', ports.proxyDhcp],
    ['tftp', ports.tftp],
  ] as const;
  for (const [index, [name, port]] of udp.entries()) {
    const other = udp.slice(0, index).find(([, taken]) => taken === port);
    if (other !== undefined)
      refuse(['boot', 'ports', name], `${port} is already used by boot.ports.${other[0]}; allowed: another port`);
  }
}

/**
 * Checks that names, identities and addresses are unique, and that class and Service ranges overlap nothing
 * else.
 */
export function checkUniqueness(spec: RackFileSpec, refuse: ReportIssue): void {
  const { network, machines } = spec;
  const first = new Map<string, string>();
  const claim = (what: string, value: string | undefined, path: Path) => {
    if (value === undefined) return;
    const key = `${what} ${what === 'uuid' ? canonicalUuid(value) : value}`;
    const earlier = first.get(key);
    if (earlier === undefined) first.set(key, renderPath(path));
    else refuse(path, `${value} is used twice; first used at ${earlier}`);
  };
  claim('address', network.vip, ['network', 'vip']);
  // One on-link gateway may serve several subnets.
  for (const { path, home } of subnetsWithPaths(spec))
    if (isInSubnet(home.gateway ?? '', home.subnet)) claim('address', home.gateway, [...path, 'gateway']);
  const bmcs = new Set<string | undefined>();
  for (const [index, machine] of machines.entries()) {
    claim('name', machine.name, ['machines', index, 'name']);
    claim('uuid', machine.uuid, ['machines', index, 'uuid']);
    claim('mac', machine.mac, ['machines', index, 'mac']);
    claim('address', machine.address, ['machines', index, 'address']);
    // Machines in one chassis may share a BMC, which distinguishes them by UUID.
    if (!bmcs.has(machine.bmc?.address)) claim('address', machine.bmc?.address, ['machines', index, 'bmc', 'address']);
    bmcs.add(machine.bmc?.address);
    claim('address6', machine.address6?.split('/')[0]?.toLowerCase(), ['machines', index, 'address6']);
    for (const { key, at, address } of extraLinksOf(machine.network))
      claim('address', address?.split('/')[0], ['machines', index, 'network', key, at, 'address']);
  }
  const taken = [...first].flatMap(([key, path]) => {
    const value = key.startsWith('address ') ? parseIpv4(key.slice('address '.length)) : undefined;
    return value === undefined ? [] : [{ path, value }];
  });
  const ranges: { of: string; first: number; last: number }[] = [];
  for (const { path, addresses, count, of } of rangesOf(spec)) {
    const range = parseAddressRange(addresses);
    if (range === undefined) continue;
    const size = range.last - range.first + 1;
    if (size < count)
      refuse(
        path,
        `has ${plural(size, 'address', 'addresses')} for ${plural(count, 'machine')}; allowed: at least one address per machine`,
      );
    for (const { path: where, value } of taken) {
      if (value >= range.first && value <= range.last)
        refuse(path, `contains the address of ${where}; allowed: a range that excludes it`);
    }
    const other = ranges.find((one) => range.first <= one.last && one.first <= range.last);
    if (other !== undefined) refuse(path, `overlaps the addresses of ${other.of}`);
    ranges.push({ of, ...range });
  }
}
