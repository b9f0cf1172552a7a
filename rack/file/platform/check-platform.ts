import {
  type Component,
  cozystackProblems,
  isCozystack,
  nodeNeeds,
  type PlatformProblem,
  selectComponents,
  servedAt,
  storageProblems,
} from '../../../cluster/index.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { parseIpv4Subnet, subnetsOverlap } from '../../../core/values/ipv4.ts';

/** What `platform` says that cannot be: of itself, and together with the machines that are to carry it. */
export function platformProblems(spec: RackSpec): readonly PlatformProblem[] {
  const { components, problems } = selectComponents(spec.platform, spec.cluster.cni);
  return [
    ...problems,
    ...storageProblems(spec, components),
    ...(isCozystack(spec) ? cozystackProblems(spec) : sourceProblems(spec, components)),
    ...mirrorProblems(spec, components),
    ...subnetProblems(spec),
    ...roomProblems(spec, components),
  ];
}

/** Its pods would wait for a node for ever, and `up` with them. */
function roomProblems(
  { cluster, machines, classes = {} }: RackSpec,
  components: readonly Component[],
): PlatformProblem[] {
  const waiting = components.find(({ needs = [] }) => needs.includes('network'));
  const hasWorker = [...machines, ...Object.values(classes)].some(({ role }) => role === 'worker');
  if (waiting === undefined || cluster.scheduleOnControlPlanes || hasWorker) return [];
  const message = `leaves no machine for ${waiting.id} of the platform; allowed: true, or a worker`;
  return [{ path: ['cluster', 'scheduleOnControlPlanes'], message }];
}

/** A cluster has its subnets for life. */
function subnetProblems(spec: RackSpec): PlatformProblem[] {
  const pods = { path: ['cluster', 'podSubnet'], subnet: parseIpv4Subnet(spec.cluster.podSubnet) };
  const services = { path: ['cluster', 'serviceSubnet'], subnet: parseIpv4Subnet(spec.cluster.serviceSubnet) };
  const nodes = { path: ['network', 'subnet'], subnet: parseIpv4Subnet(spec.network.subnet) };
  return nodeNeeds(spec).flatMap(({ id, longestPodPrefix = 32, ownSubnet = '' }) => {
    const own = parseIpv4Subnet(ownSubnet);
    const problems = [pods, services, nodes]
      .filter(({ subnet }) => own !== undefined && subnet !== undefined && subnetsOverlap(own, subnet))
      .map(({ path }) => ({
        path,
        message: `overlaps ${ownSubnet}, which ${id} of the platform takes; allowed: a subnet apart from it`,
      }));
    const narrow = `is too narrow for ${id} of the platform; allowed: /${longestPodPrefix} or wider`;
    return (pods.subnet?.prefixLength ?? 0) > longestPodPrefix
      ? [...problems, { path: pods.path, message: narrow }]
      : problems;
  });
}

function mirrorProblems({ platform }: RackSpec, components: readonly Component[]): PlatformProblem[] {
  const online = components.find(({ manifest }) => manifest !== undefined);
  if (platform?.source === undefined || platform.source.manifests !== undefined || online === undefined) return [];
  const message = `has no manifests, so ${online.id} would come from the internet; allowed: an address under manifests`;
  return [{ path: ['platform', 'source'], message }];
}

function sourceProblems(spec: RackSpec, components: readonly Component[]): PlatformProblem[] {
  const { source } = spec.flux;
  if (source === undefined) return withoutSource(spec, components);
  if (source.kind !== 'OCIRepository' || !source.served) return [];
  if (components.length === 0) {
    return [
      {
        path: ['flux', 'source', 'served'],
        message: 'has nothing to serve; allowed: a platform, or a source that others serve',
      },
    ];
  }
  const message =
    'cannot be served; allowed: an address and a port of this computer, such as oci://10.0.0.1:5000/platform';
  return servedAt(source) === undefined ? [{ path: ['flux', 'source', 'url'], message }] : [];
}

/** What `up` cannot install by itself: nothing at all, what is no chart, and what begins only once there are volumes. */
function withoutSource({ cluster }: RackSpec, components: readonly Component[]): PlatformProblem[] {
  const path = ['flux', 'source'];
  if (components.length === 0) {
    return [
      { path, message: 'is missing; allowed: a source, or a platform that `up` installs, such as profile: minimal' },
    ];
  }
  if (cluster.cni === 'none' && components.every(({ provides }) => provides !== 'network')) {
    return [
      { path, message: 'is missing, and nothing brings a pod network; allowed: a source, or cluster.cni: flannel' },
    ];
  }
  const own = components.find(({ manifest, needs = [] }) => manifest !== undefined || needs.includes('storage'));
  const what = `is missing, and only from a source can Flux install ${own?.id ?? ''}`;
  return own === undefined
    ? []
    : [{ path, message: `${what}; allowed: a source, or ${own.id} under platform.without` }];
}
