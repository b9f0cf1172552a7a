import { isInSubnet, parseIpv4, parseIpv4Subnet, subnetContains } from '../../values/ipv4.ts';
import { extraLinksOf, type MachineNetwork } from '../keys/machine-network.ts';
import type { RackFileSpec } from '../rack-spec.ts';
import { classOf } from '../resolve-classes.ts';
import type { ReportIssue } from './report-issue.ts';

/**
 * Checks that each machine's class exists, and that each machine and each class with a selector has a role and an
 * install disk.
 */
export function checkClasses(spec: RackFileSpec, refuse: ReportIssue): void {
  const { machines, classes = {} } = spec;
  const names = Object.keys(classes);
  for (const [index, entry] of machines.entries()) {
    const path = ['machines', index];
    const of = classOf(spec, entry);
    if (entry.class !== undefined && of === undefined) {
      const allowed = names.length === 0 ? 'no classes are defined' : `allowed: ${names.join(', ')}`;
      refuse([...path, 'class'], `class ${entry.class} is not defined; ${allowed}`);
      continue;
    }
    const what = of === undefined ? '' : ` from both the machine and its class ${String(entry.class)}`;
    if (entry.role === undefined && of?.role === undefined)
      refuse([...path, 'role'], `is missing${what}; allowed: controlplane, worker`);
    if (entry.role !== undefined && of?.role !== undefined && entry.role !== of.role) {
      refuse([...path, 'role'], `is ${entry.role}, but its class ${String(entry.class)} has role ${of.role}`);
    }
    if (entry.disk === undefined && of?.disk === undefined)
      refuse([...path, 'disk'], `is missing${what}; allowed: a selector that matches exactly one disk`);
  }
  for (const [name, of] of Object.entries(classes)) {
    if (of.selector === undefined) continue;
    const path = ['classes', name];
    if (of.role === undefined) refuse([...path, 'role'], 'is missing; a class with a selector needs one');
    if (of.disk === undefined) refuse([...path, 'disk'], 'is missing; a class with a selector needs one');
    if (of.addresses === undefined && of.network?.dhcp !== true) {
      refuse([...path, 'addresses'], 'is missing; allowed: a range of addresses, or network.dhcp: true');
    }
  }
  if (machines.length === 0 && Object.values(classes).every(({ selector }) => selector === undefined)) {
    refuse(
      ['machines'],
      'is empty, and no class has a selector; allowed: at least one machine or one class with a selector',
    );
  }
}

export function checkControlPlane(spec: RackFileSpec, refuse: ReportIssue): void {
  const named = spec.machines.filter((entry) => (entry.role ?? classOf(spec, entry)?.role) === 'controlplane').length;
  const chosen = Object.values(spec.classes ?? {}).reduce(
    (sum, { role, count = 0 }) => sum + (role === 'controlplane' ? count : 0),
    0,
  );
  const count = named + chosen;
  // An adopted cluster has the control planes that it has.
  if (count === 0 || (count % 2 === 0 && spec.configBase !== 'minimal')) {
    refuse(['machines'], `has ${count} control planes; allowed: an odd number, for etcd quorum`);
  }
}

/** Checks the network settings of each machine and class for consistency, where they are declared. */
export function checkNetworks({ machines, classes = {} }: RackFileSpec, refuse: ReportIssue): void {
  for (const [index, { network }] of machines.entries())
    if (network !== undefined) checkNetwork(network, ['machines', index, 'network'], refuse);
  for (const [name, { network, selector }] of Object.entries(classes)) {
    if (network === undefined) continue;
    const path = ['classes', name, 'network'];
    checkNetwork(network, path, refuse);
    // A static address in a class would be shared by all its machines.
    for (const key of ['vlans', 'links', 'bonds'] as const) {
      for (const [at, one] of (network[key] ?? []).entries()) {
        if (one.address === undefined) continue;
        refuse(
          [...path, key, at, 'address'],
          'would be shared by every machine of the class; allowed: dhcp, or no address',
        );
      }
    }
    if (selector === undefined) continue;
    const withMac = network.bond?.members.findIndex((member) => member.mac !== undefined) ?? -1;
    if (withMac >= 0)
      refuse(
        [...path, 'bond', 'members', withMac, 'mac'],
        'would match only one machine of the class; allowed: name, driver',
      );
  }
}

function checkNetwork(network: MachineNetwork, path: readonly (string | number)[], refuse: ReportIssue): void {
  const { bond, vlan, vlans = [], links = [], bonds = [], mtu } = network;
  const names = [bond, ...bonds, network.bridge, ...extraLinksOf(network).map(({ bridge }) => bridge)].flatMap(
    (one) => one?.name ?? [],
  );
  const twice = names.find((name, at) => names.indexOf(name) !== at);
  if (twice !== undefined)
    refuse(path, `has two links named ${twice}; allowed: a name of its own for each bond and bridge`);
  if (bond !== undefined && bond.mode !== '802.3ad' && bond.lacpRate !== undefined)
    refuse([...path, 'bond', 'lacpRate'], `has no effect with ${bond.mode}; allowed: only with 802.3ad`);
  const ids = new Set(vlan === undefined ? [] : [vlan]);
  for (const [at, one] of vlans.entries()) {
    if (ids.has(one.id))
      refuse([...path, 'vlans', at, 'id'], `VLAN ${one.id} is listed twice; allowed: another VLAN id`);
    ids.add(one.id);
    if (mtu !== undefined && (one.mtu ?? 0) > mtu)
      refuse([...path, 'vlans', at, 'mtu'], `exceeds the MTU ${mtu} of the parent link; allowed: at most ${mtu}`);
  }
  for (const [key, list] of [
    ['vlans', vlans],
    ['links', links],
    ['bonds', bonds],
  ] as const) {
    for (const [at, { address, dhcp, routes = [] }] of list.entries()) {
      const here = [...path, key, at];
      if (address !== undefined && dhcp === true)
        refuse([...here, 'address'], 'cannot be combined with dhcp: true; allowed: one of the two');
      const subnet = address === undefined ? undefined : parseIpv4Subnet(address);
      for (const [index, { via }] of routes.entries()) {
        const router = parseIpv4(via);
        if (subnet === undefined || router === undefined || subnetContains(subnet, router)) continue;
        refuse([...here, 'routes', index, 'via'], `${via} is outside ${String(address)}, so it is unreachable`);
      }
    }
  }
}

/**
 * Checks that each machine has an address in the kubelet and etcd subnets. Otherwise it would never get a node address.
 */
export function checkNodeSubnets(spec: RackFileSpec, refuse: ReportIssue): void {
  for (const key of ['kubeletSubnets', 'etcdSubnets'] as const) {
    const subnets = spec.cluster[key] ?? [];
    if (subnets.length === 0) continue;
    const without = spec.machines.find((entry) => {
      const role = entry.role ?? classOf(spec, entry)?.role;
      if (key === 'etcdSubnets' && role !== 'controlplane') return false;
      const network = { ...classOf(spec, entry)?.network, ...entry.network };
      const others = extraLinksOf(network);
      const own = [entry.address, ...others.flatMap(({ address }) => address?.split('/')[0] ?? [])];
      if (own.some((address) => subnets.some((subnet) => isInSubnet(address, subnet)))) return false;
      // DHCP addresses are unknown here, and etcd must be configured with exactly one subnet per machine.
      return !others.some(({ dhcp }) => dhcp === true) || (key === 'etcdSubnets' && subnets.length > 1);
    });
    if (without !== undefined)
      refuse(
        ['cluster', key],
        `contains no configured address of ${without.name}; allowed: subnets that cover every machine`,
      );
  }
}
