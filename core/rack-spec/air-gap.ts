import type { MachineSpec, RackSpec } from './rack-spec.ts';

const defaultRegistryPort = 5050;

/** The registry name of content that has no upstream registry. It never resolves (RFC 6761). */
export const ownRegistry = 'rackwright.invalid';

/**
 * The image of the registry on the control planes. Its tag names the version of the protocol and not of Rackwright, so
 * that every release renders the same machine configs.
 */
export const defaultRegistryImage = `${ownRegistry}/rackwright:registry-v1`;

type AirGapped = Pick<RackSpec, 'airGap' | 'machines'>;

export const registryPortOf = ({ airGap }: Pick<RackSpec, 'airGap'>): number => airGap?.port ?? defaultRegistryPort;

export const registryUrlAt = (address: string, spec: Pick<RackSpec, 'airGap'>): string =>
  `http://${address}:${registryPortOf(spec)}`;

const controlPlaneAddresses = ({ machines }: AirGapped): string[] =>
  machines.filter(({ role }) => role === 'controlplane').map(({ address }) => address);

/**
 * The URLs of an air-gapped rack's registries, in the order in which a machine tries them. Machines start with different
 * control planes to spread the load, and a control plane with itself. The operator's computer is last, so it delays no
 * pull once it is gone.
 */
export function registryUrlsOf(spec: AirGapped, machine?: Pick<MachineSpec, 'address'>): string[] {
  if (spec.airGap === undefined) return [];
  const all = controlPlaneAddresses(spec);
  const address = machine?.address ?? '0';
  const first = all.includes(address) ? all.indexOf(address) : Number(address.split('.').at(-1)) % all.length;
  return [...all.slice(first), ...all.slice(0, first), spec.airGap.address].map((one) => registryUrlAt(one, spec));
}

/** The registry mirrors of a machine. In an air-gapped rack, its own registries come before those in the rack file. */
export function registriesOf(spec: RackSpec, machine?: Pick<MachineSpec, 'address'>): RackSpec['registries'] {
  const own = registryUrlsOf(spec, machine);
  if (own.length === 0) return spec.registries;
  const mirrors = Object.entries({ '*': { endpoints: [], fallback: false }, ...spec.registries?.mirrors }).map(
    ([name, mirror]) => {
      const first = 'overridePath' in mirror && mirror.overridePath === true ? own.map((url) => `${url}/v2`) : own;
      const endpoints = [...first, ...mirror.endpoints];
      return [name, { ...mirror, endpoints }] as const;
    },
  );
  return { ...spec.registries, mirrors: Object.fromEntries(mirrors) };
}

/** Whether the time comes from the operator's computer and from the control planes. */
export const keepsOwnTime = ({ airGap, network }: Pick<RackSpec, 'airGap' | 'network'>): boolean =>
  airGap !== undefined && network.timeServers.length === 0;

/**
 * The NTP servers of the machines. An air-gapped rack without any follows the operator's computer, and after that the
 * first control plane that responds.
 */
export const timeServersOf = (spec: AirGapped & Pick<RackSpec, 'network'>): string[] =>
  spec.airGap === undefined || !keepsOwnTime(spec)
    ? spec.network.timeServers
    : [spec.airGap.address, ...controlPlaneAddresses(spec)];
