import { z } from 'zod';
import { interfaceAddress, ipv4, linkName, mac, subnet } from './scalars.ts';

const mtu = z.int().min(1280).max(9216).optional().describe('MTU in bytes, such as 9000.');
const dhcp = z.boolean().optional();

const route = z.strictObject({
  to: subnet.describe('Destination, such as 10.40.0.0/16.'),
  via: ipv4.describe('Gateway for the destination.'),
});
const routes = z.array(route).optional().describe('Routes in addition to the default route.');

/** Selects physical ports of a machine. All keys must match. */
const linkSelector = z
  .strictObject({
    mac: mac.optional().describe('MAC address of the port.'),
    name: z.string().min(1).optional().describe('Kernel name; * is a wildcard, as in enp65s0f*.'),
    driver: z.string().min(1).optional().describe('Kernel driver, such as mlx5_core.'),
    minSpeedMbps: z.number().positive().optional().describe('Minimum current link speed in Mbit/s.'),
  })
  .refine((selector) => Object.values(selector).some((value) => value !== undefined), {
    error: 'must name at least one of mac, name, driver, minSpeedMbps',
  });

const bond = z.strictObject({
  name: linkName.default('bond0').describe('Name of the bond on the machine.'),
  mode: z
    .enum(['balance-rr', 'active-backup', 'balance-xor', 'broadcast', '802.3ad', 'balance-tlb', 'balance-alb'])
    .describe('Bonding mode. 802.3ad (LACP) requires switch support; active-backup does not.'),
  members: z
    .array(linkSelector)
    .min(1)
    .describe(
      'Member ports. A selector with a mac must match exactly one port; any other adds all ports that it matches.',
    ),
  count: z
    .int()
    .min(1)
    .max(16)
    .optional()
    .describe('Required number of ports. A machine with a different number is not configured.'),
  lacpRate: z.enum(['slow', 'fast']).optional().describe('LACP rate; only with 802.3ad.'),
  hashPolicy: z
    .enum(['layer2', 'layer3+4', 'layer2+3', 'encap2+3', 'encap3+4'])
    .optional()
    .describe('Transmit hash policy.'),
  miimonMs: z.int().min(0).max(60_000).default(100).describe('Link monitoring interval in milliseconds.'),
});

const bridge = z
  .strictObject({
    name: linkName.describe('Name of the bridge, such as br0.'),
    stp: z.boolean().optional().describe('Run the spanning tree protocol.'),
  })
  .optional()
  .describe('Put the link into a bridge, which then carries its address.');

const vlanId = z.int().min(1).max(4094);

const vlan = z.strictObject({
  id: vlanId.describe('VLAN id.'),
  address: interfaceAddress.optional().describe('Address with prefix length, such as 10.30.0.11/24.'),
  dhcp: dhcp.describe('Use DHCP on this interface.'),
  mtu,
  routes,
  bridge,
});

const extraLink = linkSelector.safeExtend({
  address: interfaceAddress.optional().describe('Address with prefix length, such as 10.40.0.11/24.'),
  dhcp: dhcp.describe('Use DHCP on this interface.'),
  mtu,
  routes,
  bridge,
});

const extraBond = bond.extend({
  name: linkName.describe('Name of the bond on the machine, such as bond1.'),
  address: interfaceAddress.optional().describe('Address with prefix length, such as 10.40.0.11/24.'),
  dhcp: dhcp.describe('Use DHCP on this interface.'),
  mtu,
  routes,
  bridge,
});

/** How a machine gets its address, and which other networks it joins. */
export const machineNetwork = z.strictObject({
  dhcp: dhcp.describe(
    'Get the address by DHCP. `address` must be the one that your DHCP server reserves for the machine.',
  ),
  mtu,
  bond: bond.optional().describe('Bond of several ports, which carries the machine address.'),
  vlan: vlanId
    .optional()
    .describe('Put the machine address on this VLAN of the port or bond instead of the untagged link.'),
  vlans: z.array(vlan).optional().describe('Additional VLANs on the port or bond.'),
  links: z.array(extraLink).optional().describe('Additional ports. Each selector must match exactly one.'),
  bonds: z.array(extraBond).optional().describe('Additional bonds.'),
  bridge,
});

export type MachineNetwork = z.output<typeof machineNetwork>;
export type LinkSelector = z.output<typeof linkSelector>;
export type BondSpec = z.output<typeof bond>;

type ExtraLink = Pick<z.output<typeof vlan>, 'address' | 'dhcp' | 'routes' | 'bridge'> & {
  readonly key: 'vlans' | 'links' | 'bonds';
  readonly at: number;
};

/** Lists the VLANs, ports and bonds besides the link with the machine address, each with its key and index. */
export const extraLinksOf = (network: MachineNetwork = {}): ExtraLink[] =>
  (['vlans', 'links', 'bonds'] as const).flatMap((key) => (network[key] ?? []).map((one, at) => ({ ...one, key, at })));
