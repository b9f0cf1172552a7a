import { zoneOf } from '../../core/rack-spec/keys/machine-entry.ts';
import type { PlatformSettings } from '../../core/rack-spec/keys/platform.ts';
import { usualPool } from '../../core/rack-spec/keys/storage.ts';
import { type PoolOwner, type PoolSpec, poolsOf } from '../../core/rack-spec/pools-of.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { type Pins, pinsOf } from '../charts/pins.ts';
import { type ImageMirror, mirrorsForTenants } from './image-mirrors.ts';

/** The pools of one name. */
export interface PoolFacts extends Pick<PoolSpec, 'name' | 'kind'> {
  readonly isLocal: boolean;
  /** How many machines have one, and the names of those that are known yet. */
  readonly nodes: number;
  readonly machines: readonly string[];
  /** In how many failure domains they stand; 0 unless the rack file says it of each. */
  readonly zones: number;
}

/** What the values of a component may depend on. Equal facts give equal objects. */
export interface PlatformFacts {
  readonly dnsDomain: string;
  readonly podSubnet: string;
  readonly serviceSubnet: string;
  /** Addresses of the control planes. */
  readonly controlPlanes: readonly string[];
  /** How many machines run workloads. */
  readonly nodes: number;
  /** How many machines can hold copies of volumes: those with the usual pool, or all of them where the rack file names none. */
  readonly storageNodes: number;
  readonly pools: readonly PoolFacts[];
  /** How many copies a replicated volume is to have, where there are machines for them. */
  readonly copies: number;
  /** Of the node agent. */
  readonly agentImage: string | undefined;
  /** Ranges for Services of type LoadBalancer. */
  readonly serviceAddresses: readonly string[];
  /** Where charts come from when they do not come from the internet. */
  readonly mirror: PlatformSettings['source'];
  /** Where machines of tenants get their images. */
  readonly imageMirrors: readonly ImageMirror[];
  readonly pins: Pins;
  /** Whether a component is in the platform, too. */
  readonly has: (component: string) => boolean;
  /** So many replicas as are wished, or as many as there are nodes for them. */
  readonly replicas: (wished: number) => number;
  /** The same for what needs a majority of its replicas: three or one. */
  readonly voters: 1 | 3;
}

/** The facts of a rack file. Machines that a class is still to choose count by its `count`. */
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
    serviceSubnet: cluster.serviceSubnet,
    controlPlanes: machines.filter(({ role }) => role === 'controlplane').map(({ address }) => address),
    nodes,
    // LINSTOR has a satellite on control planes, too, whatever else runs there.
    storageNodes: count(withPool(usualPool)) || nodes,
    pools: pools.filter((pool) => pool.nodes > 0),
    copies: spec.storage?.replicas ?? 3,
    agentImage: spec.nodeAgent,
    serviceAddresses: platform?.serviceAddresses ?? [],
    mirror: platform?.source,
    imageMirrors: mirrorsForTenants(spec),
    pins: pinsOf(spec),
    has: (component) => ids.has(component),
    replicas: (wished) => Math.max(1, Math.min(wished, nodes)),
    voters: nodes < 3 ? 1 : 3,
  };
}
