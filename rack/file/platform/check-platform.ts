import {
  type Component,
  cozystackProblems,
  isCozystack,
  nodeRequirements,
  type PlatformProblem,
  selectComponents,
  servedAt,
  storageProblems,
} from '../../../cluster/index.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { parseIpv4Subnet, subnetsOverlap } from '../../../core/values/ipv4.ts';

/** Validates the `platform` section, on its own and against the machines that will run it. */
export function platformProblems(spec: RackSpec): readonly PlatformProblem[] {
  const { components, problems } = selectComponents(spec.platform, spec.cluster.cni);
  if (spec.flux === undefined && (components.length > 0 || isCozystack(spec)))
    return [{ path: ['flux'], message: 'is missing, but Flux installs the platform; allowed: both, or neither' }];
  return [
    ...problems,
    ...storageProblems(spec, components),
    ...(isCozystack(spec) ? cozystackProblems(spec) : sourceProblems(spec, components)),
    ...mirrorProblems(spec, components),
    ...subnetProblems(spec),
    ...dualStackProblems(spec, components),
    ...schedulingProblems(spec, components),
  ];
}

/** Requires a schedulable node. Without one the platform's pods stay Pending, and `up` waits forever. */
function schedulingProblems(
  { cluster, machines, classes = {} }: RackSpec,
  components: readonly Component[],
): PlatformProblem[] {
  const waiting = components.find(({ needs = [] }) => needs.includes('network'));
  const hasWorker = [...machines, ...Object.values(classes)].some(({ role }) => role === 'worker');
  if (waiting === undefined || cluster.scheduleOnControlPlanes || hasWorker) return [];
  const message = `leaves no schedulable node for platform component ${waiting.id}; allowed: true, or add a worker`;
  return [{ path: ['cluster', 'scheduleOnControlPlanes'], message }];
}

/** Checks the subnets against the platform's needs up front, because they are immutable after the install. */
function subnetProblems(spec: RackSpec): PlatformProblem[] {
  const pods = { path: ['cluster', 'podSubnet'], subnet: parseIpv4Subnet(spec.cluster.podSubnet) };
  const services = { path: ['cluster', 'serviceSubnet'], subnet: parseIpv4Subnet(spec.cluster.serviceSubnet) };
  const nodes = { path: ['network', 'subnet'], subnet: parseIpv4Subnet(spec.network.subnet) };
  return nodeRequirements(spec).flatMap(({ id, longestPodPrefix = 32, ownSubnet = '' }) => {
    const own = parseIpv4Subnet(ownSubnet);
    const problems = [pods, services, nodes]
      .filter(({ subnet }) => own !== undefined && subnet !== undefined && subnetsOverlap(own, subnet))
      .map(({ path }) => ({
        path,
        message: `overlaps ${ownSubnet}, which platform component ${id} reserves; allowed: a subnet that does not overlap it`,
      }));
    const narrow = `is too small for platform component ${id}; allowed: /${longestPodPrefix} or larger`;
    return (pods.subnet?.prefixLength ?? 0) > longestPodPrefix
      ? [...problems, { path: pods.path, message: narrow }]
      : problems;
  });
}

function dualStackProblems(spec: RackSpec, components: readonly Component[]): PlatformProblem[] {
  const hasKubeOvn = isCozystack(spec) || components.some(({ id }) => id === 'kube-ovn');
  if (spec.cluster.podSubnet6 === undefined || !hasKubeOvn) return [];
  return [
    { path: ['cluster', 'podSubnet6'], message: 'is not supported with Kube-OVN, which is set up for IPv4 only' },
  ];
}

function mirrorProblems({ platform }: RackSpec, components: readonly Component[]): PlatformProblem[] {
  const online = components.find(({ manifest }) => manifest !== undefined);
  if (platform?.source === undefined || platform.source.manifests !== undefined || online === undefined) return [];
  const message = `does not set manifests, so ${online.id} would be downloaded from the internet; allowed: a URL under manifests`;
  return [{ path: ['platform', 'source'], message }];
}

function sourceProblems(spec: RackSpec, components: readonly Component[]): PlatformProblem[] {
  if (spec.flux === undefined) return [];
  const { source } = spec.flux;
  if (source === undefined) return missingSourceProblems(spec, components);
  if (source.kind !== 'OCIRepository' || !source.served) return [];
  if (components.length === 0) {
    return [
      {
        path: ['flux', 'source', 'served'],
        message: 'has nothing to serve; allowed: a platform, or an externally hosted source',
      },
    ];
  }
  const message =
    'cannot be served; allowed: an IP address and port of this computer, such as oci://10.0.0.1:5000/platform';
  return servedAt(source) === undefined ? [{ path: ['flux', 'source', 'url'], message }] : [];
}

/**
 * Reports what `up` cannot install without a Flux source: an empty platform, a cluster without a CNI, a component that
 * is not a Helm chart, and one that needs volumes to start.
 */
function missingSourceProblems({ cluster }: RackSpec, components: readonly Component[]): PlatformProblem[] {
  const path = ['flux', 'source'];
  if (components.length === 0) {
    return [
      { path, message: 'is missing; allowed: a source, or a platform that `up` installs, such as profile: minimal' },
    ];
  }
  if (cluster.cni === 'none' && components.every(({ provides }) => provides !== 'network')) {
    return [{ path, message: 'is missing, and nothing installs a CNI; allowed: a source, or cluster.cni: flannel' }];
  }
  const own = components.find(({ manifest, needs = [] }) => manifest !== undefined || needs.includes('storage'));
  const what = `is missing, but Flux needs a source to install ${own?.id ?? ''}`;
  return own === undefined
    ? []
    : [{ path, message: `${what}; allowed: a source, or ${own.id} under platform.without` }];
}
