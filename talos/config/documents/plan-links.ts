import { subnetOf } from '../../../core/rack-spec/rack-network.ts';
import type { BondSpec, MachineNetwork, MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { isInSubnet, parseIpv4Subnet } from '../../../core/values/ipv4.ts';
import type { MachineConfigRequest } from '../machine-config-request.ts';

/** A link that the machine config will set up. */
export interface PlannedLink {
  readonly kind: 'physical' | 'bond' | 'vlan' | 'bridge';
  readonly name: string;
  readonly mtu?: number | undefined;
  readonly dhcp: boolean;
  /** In CIDR notation. */
  readonly addresses: readonly string[];
  /** A route without `to` is the default route, and one without `via` is on-link. */
  readonly routes: readonly { readonly to?: string; readonly via?: string }[];
  /** The VIP that the link can hold. */
  readonly vip?: string;
  readonly bond?: BondSpec & { readonly ports: readonly string[] };
  readonly vlan?: { readonly id: number; readonly parent: string };
  readonly bridge?: { readonly port: string; readonly stp: boolean };
}

/**
 * Plans a machine's links, in this order: the primary port or bond, the VLAN that carries the machine's address (if
 * any), additional VLANs on the same port or bond, additional ports, and additional bonds. A bridge follows its port.
 */
export function planLinks(request: MachineConfigRequest): PlannedLink[] {
  const { spec, machine, link, members = [], ports = [], bondMembers = [] } = request;
  const { dhcp = false, mtu, bond, bridge, vlan, vlans = [], links = [], bonds = [] } = machine.network ?? {};
  const { vip } = spec.network;
  const address = {
    dhcp,
    ...machineAddressing(spec, machine, dhcp),
    ...(machine.role === 'controlplane' && vip !== undefined ? { vip } : {}),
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
      ? bridged({ ...base, ...address }, bridge)
      : [{ ...base, ...withoutAddress }, ...bridged({ ...onBase(vlan), mtu, ...address }, bridge)]),
    ...vlans.flatMap((one) => bridged({ ...onBase(one.id), ...linkAddressing(one) }, one.bridge)),
    ...links.flatMap((one, at) =>
      bridged({ kind: 'physical', name: ports[at] ?? '', ...linkAddressing(one) }, one.bridge),
    ),
    ...bonds.flatMap((one, at) =>
      bridged(
        { kind: 'bond', name: one.name, bond: { ...one, ports: bondMembers[at] ?? [] }, ...linkAddressing(one) },
        one.bridge,
      ),
    ),
  ];
}

/** Moves a link's addresses, routes and VIP to a bridge on top of it. */
function bridged(link: PlannedLink, bridge: MachineNetwork['bridge']): PlannedLink[] {
  if (bridge === undefined) return [link];
  const { bond: _, vlan: __, ...addressing } = link;
  const { vip: ___, ...port } = link;
  return [
    { ...port, ...withoutAddress },
    { ...addressing, kind: 'bridge', name: bridge.name, bridge: { port: link.name, stp: bridge.stp ?? false } },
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

function machineAddressing(spec: RackSpec, { address, address6 }: MachineSpec, dhcp: boolean) {
  const { subnet, gateway, gateway6 } = subnetOf(spec, address);
  const onLink = gateway === undefined || isInSubnet(gateway, subnet) ? [] : [{ to: `${gateway}/32` }];
  return {
    addresses: [
      ...(dhcp ? [] : [`${address}/${parseIpv4Subnet(subnet)?.prefixLength ?? 32}`]),
      ...(address6 === undefined ? [] : [address6]),
    ],
    routes: [
      ...(dhcp || gateway === undefined ? [] : [...onLink, { via: gateway }]),
      ...(address6 === undefined || gateway6 === undefined ? [] : [{ via: gateway6 }]),
    ],
  };
}
