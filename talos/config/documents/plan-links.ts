import type { BondSpec, MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { parseIpv4Subnet } from '../../../core/values/ipv4.ts';
import type { MachineConfigRequest } from '../machine-config-request.ts';

/** A link that the machine config will set up. */
export interface PlannedLink {
  readonly kind: 'physical' | 'bond' | 'vlan';
  readonly name: string;
  readonly mtu?: number | undefined;
  readonly dhcp: boolean;
  /** In CIDR notation. */
  readonly addresses: readonly string[];
  /** A route without `to` is the default route. */
  readonly routes: readonly { readonly to?: string; readonly via: string }[];
  /** The VIP that the link can hold. */
  readonly vip?: string;
  readonly bond?: BondSpec & { readonly ports: readonly string[] };
  readonly vlan?: { readonly id: number; readonly parent: string };
}

/**
 * Plans a machine's links, in this order: the primary port or bond, the VLAN that carries the machine's address (if
 * any), additional VLANs on the same port or bond, and additional ports.
 */
export function planLinks({ spec, machine, link, members = [], ports = [] }: MachineConfigRequest): PlannedLink[] {
  const { dhcp = false, mtu, bond, vlan, vlans = [], links = [] } = machine.network ?? {};
  const { gateway, vip } = spec.network;
  const address = {
    dhcp,
    addresses: dhcp ? [] : [machineAddress(spec, machine)],
    routes: dhcp || gateway === undefined ? [] : [{ via: gateway }],
    ...(machine.role === 'controlplane' ? { vip } : {}),
  };
  const base = {
    mtu,
    ...(bond === undefined
      ? { kind: 'physical' as const, name: link }
      : { kind: 'bond' as const, name: bond.name, bond: { ...bond, ports: members } }),
  };
  const onBase = (id: number) => ({
    kind: 'vlan' as const,
    name: vlanName(base.name, id),
    vlan: { id, parent: base.name },
  });
  return [
    ...(vlan === undefined
      ? [{ ...base, ...address }]
      : [
          { ...base, ...withoutAddress },
          { ...onBase(vlan), mtu, ...address },
        ]),
    ...vlans.map(({ id, ...rest }) => ({ ...onBase(id), ...linkAddressing(rest) })),
    ...links.map((rest, at) => ({ kind: 'physical' as const, name: ports[at] ?? '', ...linkAddressing(rest) })),
  ];
}

const withoutAddress = { dhcp: false, addresses: [], routes: [] };

interface LinkAddressing {
  readonly address?: string | undefined;
  readonly dhcp?: boolean | undefined;
  readonly mtu?: number | undefined;
  readonly routes?: readonly { readonly to: string; readonly via: string }[] | undefined;
}

const linkAddressing = ({ address, dhcp = false, mtu, routes = [] }: LinkAddressing) => ({
  mtu,
  dhcp,
  addresses: address === undefined ? [] : [address],
  routes,
});

const maxLinkNameLength = 15;

/** Returns `bond0.20`, or `vlan20` if that would exceed the kernel's limit on link names. */
function vlanName(parent: string, id: number): string {
  const name = `${parent}.${id}`;
  return name.length > maxLinkNameLength ? `vlan${id}` : name;
}

const machineAddress = ({ network }: RackSpec, { address }: MachineSpec) =>
  `${address}/${parseIpv4Subnet(network.subnet)?.prefixLength ?? 32}`;
