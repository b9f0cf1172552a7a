import { parseIpv4, parseIpv4Subnet, renderIpv4, subnetsOverlap } from '../../values/ipv4.ts';
import { plural } from '../../values/plural.ts';
import { subnetsOf } from '../rack-network.ts';
import type { RackSpec } from '../rack-spec.ts';

/** The IPv4 networks of Kubernetes, from the rack file or from a patched machine config. */
export interface ClusterSubnets {
  readonly podSubnet: string;
  readonly serviceSubnet: string;
  /** Prefix length of each node's pod range. Absent if Kubernetes assigns none. */
  readonly nodeMask: number | undefined;
}

export const defaultNodeMask = 24;
const defaultPodSubnet = '10.244.0.0/16';

interface SubnetProblem {
  readonly key: 'podSubnet' | 'serviceSubnet';
  readonly message: string;
}

/** Finds pod and service subnets that Talos or Kubernetes refuses, or that cannot serve the rack's machines. */
export function clusterSubnetProblems(spec: RackSpec, subnets: ClusterSubnets): SubnetProblem[] {
  // The networks of an adopted cluster are in use and cannot change.
  if (spec.configBase === 'minimal') return [];
  const isStrict = minorOf(spec.talos.version) >= 14;
  const sizes = { podSubnet: podSizes(spec, subnets), serviceSubnet: serviceSizes(spec, isStrict) };
  return (['podSubnet', 'serviceSubnet'] as const).flatMap((key) => {
    const range = parseIpv4Subnet(subnets[key]);
    if (range === undefined) return [];
    const { shortest, longest, why } = sizes[key];
    const problem = (message: string) => [{ key, message }];
    const others = [
      ...subnetsOf(spec).map(({ subnet }) => subnet),
      ...(key === 'podSubnet' ? [subnets.serviceSubnet] : []),
    ];
    const overlapped = others.find((text) =>
      subnetsOverlap(range, parseIpv4Subnet(text) ?? { network: 0, prefixLength: 32 }),
    );
    if (overlapped !== undefined) return problem(`overlaps ${overlapped}; allowed: a subnet that does not overlap it`);
    if (range.prefixLength < shortest || range.prefixLength > longest)
      return problem(
        `is too ${range.prefixLength < shortest ? 'large' : `small${why}`}; allowed: /${shortest} to /${longest}`,
      );
    if (isStrict && parseIpv4(subnets[key].split('/')[0] ?? '') !== range.network)
      return problem(`has host bits set; allowed: ${renderIpv4(range.network)}/${range.prefixLength}`);
    return [];
  });
}

const minorOf = (version: string): number => Number(version.split('.')[1]);

/** The controller manager splits the subnet into at most 2^16 node ranges. Talos requires 4 host bits. */
function podSizes({ machines, classes = {}, cluster, platform }: RackSpec, { podSubnet, nodeMask }: ClusterSubnets) {
  // A CNI of the operator's own may assign addresses by itself, so the default subnet does not limit such a rack.
  const isUnused = podSubnet === defaultPodSubnet && cluster.cni === 'none' && platform === undefined;
  if (nodeMask === undefined || isUnused) return { shortest: 1, longest: 28, why: '' };
  const listed = machines.filter(({ isChosen }) => isChosen !== true).length;
  const count = Object.values(classes).reduce((sum, one) => sum + (one.count ?? 0), listed);
  const longest = Math.min(28, nodeMask - Math.ceil(Math.log2(Math.max(count, 1))));
  return { shortest: nodeMask - 16, longest, why: ` to give each of ${plural(count, 'machine')} a /${nodeMask}` };
}

/** Kubernetes before 1.33 and Talos since 1.14 allow 20 host bits. Cluster DNS gets the tenth address. */
const serviceSizes = ({ kubernetes }: RackSpec, isStrict: boolean) => ({
  shortest: isStrict || minorOf(kubernetes.version) < 33 ? 12 : 1,
  longest: 28,
  why: '',
});
