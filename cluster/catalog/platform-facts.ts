import { zoneOf } from '../../core/rack-spec/keys/machine-entry.ts';
import type { PlatformSettings } from '../../core/rack-spec/keys/platform.ts';
import { defaultPool } from '../../core/rack-spec/keys/storage.ts';
import { type PoolOwner, type PoolSpec, poolsOf } from '../../core/rack-spec/pools-of.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { type Pins, pinsOf } from '../charts/pins.ts';
import { type AgentObjects, agentObjects } from './cluster-agent/agent-objects.ts';
import { type ImageMirror, mirrorsForTenants } from './image-mirrors.ts';
import { machineSubnets } from './machine-subnets.ts';

/** All pools with the same name. */
export interface PoolFacts extends Pick<PoolSpec, 'name' | 'kind'> {
  readonly isLocal: boolean;
  /** The number of machines with this pool, and the names of those that are already known. */
  readonly nodes: number;
  readonly machines: readonly string[];
  /** The number of failure domains that they span. 0 unless the rack file sets one for each machine. */
  readonly zones: number;
}

/** The inputs that a component's values may depend on. Equal facts render equal objects. */
export interface PlatformFacts {
  readonly dnsDomain: string;
  readonly podSubnet: string;
  /** Pods and Services also have IPv6 addresses. */
  readonly isDualStack?: true;
  readonly serviceSubnet: string;
  /** The pod and Service subnets, and those of the machines. */
  readonly usedSubnets: readonly string[];
  /** Addresses of the control planes. */
  readonly controlPlanes: readonly string[];
  /** The number of machines that run workloads. */
  readonly nodes: number;
  /**
   * The number of machines that can hold replicas: those with the default pool, or all if the rack file has no pools.
   */
  readonly storageNodes: number;
  readonly pools: readonly PoolFacts[];
  /** The desired replica count of a replicated volume, given enough machines. */
  readonly copies: number;
  /** The LINSTOR controller and satellites use mutual TLS. */
  readonly hasLinstorTls?: true;
  readonly monitoring: NonNullable<PlatformSettings['monitoring']>;
  /** The node agent image. */
  readonly agentImage: string | undefined;
  readonly clusterAgent: AgentObjects;
  /** Address ranges for LoadBalancer Services. */
  readonly serviceAddresses: readonly string[];
  /** The chart mirror, if charts are not fetched from upstream. */
  readonly mirror: PlatformSettings['source'];
  /** The registry mirrors for tenant VMs. */
  readonly imageMirrors: readonly ImageMirror[];
  readonly pins: Pins;
  /** Whether the platform includes a component. */
  readonly has: (component: string) => boolean;
  /** Caps a desired replica count at the number of nodes. */
  readonly replicas: (desired: number) => number;
  /** The replica count for workloads that need a quorum. */
  readonly voters: 1 | 3;
}

/** Derives the facts from a rack file. Machines that a class has not matched yet are counted by its `count`. */
export function platformFacts(spec: RackSpec, components: readonly { readonly id: string }[]): PlatformFacts {
  const { cluster, platform, machines, classes = {} } = spec;
  const ids = new Set(components.map(({ id }) => id));
  const runs = (role: string | undefined) => role === 'worker' || cluster.scheduleOnControlPlanes;
  type Kind = PoolOwner & Pick<MachineSpec, 'failureDomain'> & { readonly role?: string | undefined };
  const count = (fits: (kind: Kind) => boolean) => {
    const named = machines.filter(fits).length;
    const toChoose = Object.entries(classes).map(([name, { count: wanted = 0, ...kind }]) =>
      fits(kind) ? Math.max(wanted - machines.filter((one) => one.isChosen && one.class === name).length, 0) : 0,
    );
    return toChoose.reduce((sum, more) => sum + more, named);
  };
  const nodes = count(({ role }) => runs(role));
  const withPool = (name: string) => (owner: PoolOwner) => poolsOf(owner).some((pool) => pool.name === name);
  const kinds = new Map(
    [...machines, ...Object.values(classes)].flatMap(poolsOf).map(({ name, kind }) => [name, kind]),
  );
  const zonesWith = (name: string) => {
    const all = new Set([...machines, ...Object.values(classes)].map(zoneOf));
    const used = [...all].filter((zone) => count((kind) => zoneOf(kind) === zone && withPool(name)(kind)) > 0);
    return used.includes(undefined) ? 0 : used.length;
  };
  const pools = [...kinds].map(([name, kind]) => ({
    name,
    kind,
    isLocal: spec.storage?.driver === 'local',
    nodes: count(withPool(name)),
    zones: zonesWith(name),
    machines: machines.filter(withPool(name)).map((one) => one.name),
  }));
  return {
    dnsDomain: cluster.dnsDomain,
    podSubnet: cluster.podSubnet,
    ...(cluster.podSubnet6 === undefined ? {} : { isDualStack: true }),
    serviceSubnet: cluster.serviceSubnet,
    usedSubnets: [cluster.podSubnet, cluster.serviceSubnet, ...machineSubnets(spec)],
    controlPlanes: machines.filter(({ role }) => role === 'controlplane').map(({ address }) => address),
    nodes,
    // LINSTOR also runs satellites on control planes, whether or not they run workloads.
    storageNodes: count(withPool(defaultPool)) || nodes,
    pools: pools.filter((pool) => pool.nodes > 0),
    copies: spec.storage?.replicas ?? 3,
    ...(platform?.linstorTls ? { hasLinstorTls: true } : {}),
    monitoring: platform?.monitoring ?? {},
    agentImage: spec.nodeAgent,
    clusterAgent: agentObjects(spec),
    serviceAddresses: platform?.serviceAddresses ?? [],
    mirror: platform?.source,
    imageMirrors: mirrorsForTenants(spec),
    pins: pinsOf(spec),
    has: (component) => ids.has(component),
    replicas: (desired) => Math.max(1, Math.min(desired, nodes)),
    voters: nodes < 3 ? 1 : 3,
  };
}
