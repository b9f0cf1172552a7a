import { type Ipv4Subnet, parseIpv4Subnet, subnetsOverlap } from '../../../../core/values/ipv4.ts';
import type { PlatformFacts } from '../../../catalog/platform-facts.ts';
import { oneOf, type ValueRule } from '../../values/value-rule.ts';

/** The pod subnet and the Service subnet. */
type Subnets = readonly [pods: string, services: string];

const defaultSubnets: Subnets = ['10.243.0.0/16', '10.95.0.0/16'];
const others: readonly Subnets[] = [
  ['172.28.0.0/16', '172.29.0.0/16'],
  ['192.168.0.0/17', '192.168.128.0/17'],
];

/**
 * The rule for the pod or Service subnet. It is a chart value so that a cluster keeps it when the host cluster changes.
 */
export const subnetRule = (which: 0 | 1): ValueRule =>
  oneOf(
    (facts) => clusterSubnets(facts)[which],
    (facts) => freeSubnets(facts).map((pair) => pair[which]),
  );

/**
 * Picks subnets for a tenant cluster. They must not overlap the host cluster's, where its workers and API have their
 * addresses.
 */
export const clusterSubnets = (facts: PlatformFacts): Subnets => freeSubnets(facts)[0] ?? defaultSubnets;

function freeSubnets(facts: PlatformFacts): readonly Subnets[] {
  const { podSubnet, serviceSubnet, controlPlanes, serviceAddresses } = facts;
  const addresses = [...controlPlanes, ...serviceAddresses.flatMap((range) => range.split('-'))];
  const taken = parsed([podSubnet, serviceSubnet, ...addresses.map((address) => `${address}/32`)]);
  const isFree = (subnets: Subnets) =>
    parsed(subnets).every((one) => taken.every((other) => !subnetsOverlap(one, other)));
  const free = [defaultSubnets, ...others].filter(isFree);
  return free.length > 0 ? free : [defaultSubnets];
}

const parsed = (texts: readonly string[]): readonly Ipv4Subnet[] =>
  texts.flatMap((text) => parseIpv4Subnet(text) ?? []);
