import { subnetOf } from '../../core/rack-spec/rack-network.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import {
  isHostOf,
  isInSubnet,
  parseIpv4,
  parseIpv4Subnet,
  subnetContains,
  subnetsOverlap,
} from '../../core/values/ipv4.ts';
import { plural } from '../../core/values/plural.ts';
import { resolveMachine } from '../../rack/machines/matching/resolve-machines.ts';
import { fail, pass, type RackCheck, type RackSubject, unknown } from './check.ts';
import { configCheck } from './config-check.ts';
import { localClockCheck } from './local-clock-check.ts';
import { nodeAgentCheck } from './node-agent-check.ts';

/** Preflight checks of the whole rack. */
export const rackChecks: readonly RackCheck[] = [
  {
    id: 'control-planes',
    title: 'an odd number of control planes',
    isOfFile: true,
    evaluate: ({ spec }) => {
      const count = controlPlanes(spec).length;
      const message = plural(count, 'control plane');
      if (count % 2 === 1) return pass(`The rack has ${message}: ${(count - 1) / 2} may fail.`);
      if (spec.configBase === 'minimal') return pass(`The adopted cluster has ${message}: ${count / 2 - 1} may fail.`);
      return fail(
        `The rack has ${message}.`,
        'Use an odd number: it tolerates as many failures with one machine less.',
      );
    },
  },
  {
    id: 'failure-domains',
    title: 'control planes are in separate failure domains',
    evaluate: ({ spec }) => {
      const members = controlPlanes(spec);
      if (members.length === 1) return pass('There is one control plane.');
      const unnamed = members.filter(({ failureDomain }) => failureDomain === undefined);
      const hint = 'Spread the control planes, and set failureDomain for each.';
      const most = (members.length - 1) / 2;
      for (const key of ['rack', 'pdu'] as const) {
        const places = members.flatMap(({ failureDomain }) => failureDomain?.[key] ?? []);
        const crowded = [...new Set(places)].find((place) => places.filter((one) => one === place).length > most);
        // With a single failure domain there is nothing to spread over.
        if (crowded !== undefined && domainsOf(spec, key).size > 1)
          return fail(`Losing ${key} ${crowded} would lose etcd quorum.`, hint);
      }
      if (unnamed.length > 0) return unknown(`No failureDomain is set for ${names(unnamed)}.`, hint);
      return pass('No single rack or power feed holds a majority of the control planes, or there is only one.');
    },
  },
  {
    id: 'subnets',
    title: 'the node, pod and service subnets do not overlap',
    isOfFile: true,
    evaluate: ({ spec: { network, cluster, machines }, rack }) => {
      const named = [
        ['network.subnet', network.subnet],
        ['cluster.podSubnet', cluster.podSubnet],
        ['cluster.serviceSubnet', cluster.serviceSubnet],
      ] as const;
      const hint = 'Choose subnets that overlap neither each other nor any network of the machines.';
      for (const [index, [path, text]] of named.entries())
        for (const [other, otherText] of named.slice(0, index))
          if (overlap(text, otherText)) return fail(`${path} ${text} overlaps ${other} ${otherText}.`, hint);
      for (const { name, address } of machines)
        for (const [path, text] of named.slice(1))
          if (isInSubnet(address, text)) return fail(`${address} of ${name} is in ${path} ${text}.`, hint);
      for (const { talos } of rack.machines.values())
        for (const { link, cidr } of talos?.addresses ?? [])
          for (const [path, text] of named.slice(1))
            if (talos?.mode === 'maintenance' && overlap(text, cidr) && !cidr.startsWith('127.'))
              return fail(`${cidr} on ${link} of ${talos.address} is in ${path} ${text}.`, hint);
      return pass(`${named.map(([, text]) => text).join(', ')} do not overlap.`);
    },
  },
  {
    id: 'vip',
    title: 'the VIP is unused and in the subnet',
    evaluate: ({ spec, rack, probes: { vip } }) => {
      const { vip: address } = spec.network;
      if (address === undefined) return pass('The rack has no VIP: the Kubernetes API is at network.endpoint.');
      const { subnet } = subnetOf(spec, address);
      const range = parseIpv4Subnet(subnet);
      const value = parseIpv4(address);
      if (range === undefined || value === undefined || !isHostOf(range, value))
        return fail(`${address} is not a host address of ${subnet}.`, 'Choose an unused address in network.subnet.');
      const found = spec.machines.flatMap((entry) => {
        const resolution = resolveMachine(entry, spec, rack);
        return resolution.kind === 'found' ? [resolution.machine] : [];
      });
      const hint = 'Identify the other host (look up its MAC address on the switch), or choose another network.vip.';
      if (vip === undefined || vip.kind === 'not-probed')
        return unknown(`${address} was not probed: ${vip?.why ?? 'not yet'}.`, hint);
      if (vip.kind === 'local') return fail(`${address} is an address of this computer.`, hint);
      if (vip.kind === 'unused') return pass(`${address} is not in use.`);
      const owner = found.find(({ macs }) => macs.includes(vip.mac));
      if (owner?.talos?.mode === 'configured') return pass(`${address} is held by a control plane of this cluster.`);
      return fail(`${address} is in use by ${vip.mac}.`, hint);
    },
  },
  configCheck,
  localClockCheck,
  {
    id: 'gateway',
    title: 'the gateway is reachable',
    evaluate: ({ spec: { network }, probes: { gateway } }) => {
      if (network.gateway === undefined)
        return unknown('The rack file names no gateway.', 'See the default-route check.');
      if (gateway === undefined || gateway.kind === 'not-probed')
        return unknown(
          `${network.gateway} was not probed: ${gateway?.why ?? 'not yet'}.`,
          'Test it from a host on that network.',
        );
      if (gateway.kind === 'local') return pass(`${network.gateway} is this computer.`);
      if (gateway.kind === 'in-use') return pass(`${network.gateway} is reachable (${gateway.mac}).`);
      return fail(`The gateway ${network.gateway} is unreachable.`, 'Correct network.gateway, or check the router.');
    },
  },
  {
    id: 'default-route',
    title: 'there is a route to everything that machines need outside their subnet',
    evaluate: ({ spec: { network, machines, airGap } }) => {
      const range = parseIpv4Subnet(network.subnet);
      if (network.gateway !== undefined) return pass(`The default gateway is ${network.gateway}.`);
      const outside = [...network.nameservers, ...network.timeServers].filter((place) => {
        const value = parseIpv4(place);
        return range !== undefined && value !== undefined && !subnetContains(range, value);
      });
      if (machines.some((machine) => machine.network?.dhcp === true))
        return unknown('No gateway is set; DHCP may provide one.', 'Make sure that the DHCP server provides a router.');
      if (outside.length > 0)
        return fail(`There is no route to ${outside.join(', ')}: no gateway is set.`, 'Set network.gateway.');
      if (airGap !== undefined) return pass('No gateway is needed: images and time come from inside the subnet.');
      return unknown(
        'No gateway is set: images and time must come from inside the subnet.',
        'Set network.gateway, or configure registry mirrors inside the subnet.',
      );
    },
  },
  {
    id: 'dns',
    title: 'the DNS servers respond and have no wildcard record',
    evaluate: ({ spec: { network }, probes: { dns } }) => {
      if (dns !== undefined && parseIpv4(dns.name) !== undefined)
        return pass(`DNS is not needed: machines pull images from ${dns.name}.`);
      if (network.nameservers.length === 0 || dns === undefined)
        return unknown(
          network.nameservers.length === 0 ? 'The rack file names no DNS server.' : 'The DNS servers were not queried.',
          'Set network.nameservers, or make sure that DHCP provides them.',
        );
      const answers = network.nameservers.map((server) => [server, dns.answers.get(server)] as const);
      for (const [server, answer] of answers) {
        if (answer === undefined)
          return unknown(
            `${server} was not queried.`,
            server.includes(':') ? 'Test it from a host with IPv6.' : 'Run the command again.',
          );
        if (answer.kind === 'silent')
          return fail(`The DNS server ${server} is unreachable.`, 'Correct network.nameservers, or start the server.');
        if (answer.kind === 'wildcard')
          return fail(
            `${server} resolves nonexistent names to ${answer.address}.`,
            'Remove the wildcard record from the search domain.',
          );
        if (answer.kind === 'unresolved')
          return fail(`${server} cannot resolve ${dns.name}.`, 'Give it a forwarder, or configure a registry mirror.');
      }
      return pass(`${dns.name} is resolved by ${network.nameservers.join(', ')}.`);
    },
  },
  {
    id: 'installer-image',
    title: 'the registry has the Talos installer image',
    evaluate: ({ probes: { image } }) => {
      const hint =
        'Correct the talos section of the rack file, mirror the image, or make sure that the machines can reach the registry.';
      if (image === undefined) return unknown('The registry was not queried.', hint);
      const { reference, answer } = image;
      if (answer.kind === 'missing') return fail(`The registry does not have ${reference}: ${answer.says}.`, hint);
      if (answer.kind === 'not-probed')
        return unknown(`${reference} cannot be checked from this computer: ${answer.why}.`, hint);
      return pass(`${reference} exists${answer.digest === undefined ? '' : ` with the digest ${answer.digest}`}.`);
    },
  },
  nodeAgentCheck,
  {
    id: 'network-between',
    title: 'the machines are on one network',
    evaluate: ({ spec, rack, probes: { roundTrips } }: RackSubject) => {
      if (spec.machines.length === 1) return pass('There is one machine.');
      // A machine whose address will be on a VLAN may boot in another network.
      const outside = spec.machines.flatMap((entry) => {
        const resolution = resolveMachine(entry, spec, rack);
        const address = resolution.kind === 'found' ? resolution.machine.talos?.address : undefined;
        const value = address === undefined ? undefined : parseIpv4(address);
        const range = parseIpv4Subnet(subnetOf(spec, entry.address).subnet);
        const isElsewhere = range !== undefined && value !== undefined && !subnetContains(range, value);
        return isElsewhere && entry.network?.vlan === undefined ? [`${entry.name} at ${address}`] : [];
      });
      const hint = 'Check the switches and cables between them.';
      if (outside.length > 0)
        return fail(
          `${outside.join(', ')}: outside ${spec.network.subnets === undefined ? spec.network.subnet : 'their subnets'}, where the machines will have their addresses.`,
          'Check the VLAN of their switch ports, or correct network.subnet.',
        );
      const longest = Math.max(0, ...(roundTrips?.values() ?? []));
      return unknown(
        `${roundTrips === undefined || roundTrips.size === 0 ? 'No round-trip time was measured' : `All measured machines respond to this computer within ${Math.ceil(longest)} ms`}; connectivity between them can only be verified once they run.`,
        hint,
      );
    },
  },
];

const controlPlanes = ({ machines }: RackSpec) => machines.filter(({ role }) => role === 'controlplane');
const names = (machines: readonly { readonly name: string }[]) => machines.map(({ name }) => name).join(', ');
const domainsOf = ({ machines }: RackSpec, key: 'rack' | 'pdu') =>
  new Set(machines.flatMap(({ failureDomain }) => failureDomain?.[key] ?? []));

function overlap(a: string, b: string): boolean {
  const [one, other] = [parseIpv4Subnet(a), parseIpv4Subnet(b)];
  return one !== undefined && other !== undefined && subnetsOverlap(one, other);
}
