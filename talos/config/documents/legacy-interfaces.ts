import type { PlannedLink } from './plan-links.ts';

/** Renders links as `machine.network.interfaces` for Talos 1.11, with each VLAN nested under its parent link. */
export const legacyInterfaces = (links: readonly PlannedLink[]) =>
  links
    .filter(({ vlan }) => vlan === undefined)
    .map((link) => {
      const vlans = links.filter(({ vlan }) => vlan?.parent === link.name);
      return {
        interface: link.name,
        ...addressing(link),
        ...(link.bond === undefined ? {} : { bond: bondSection(link.bond) }),
        ...(link.bridge === undefined
          ? {}
          : { bridge: { interfaces: [link.bridge.port], stp: { enabled: link.bridge.stp } } }),
        ...(vlans.length === 0 ? {} : { vlans: vlans.map((one) => ({ vlanId: one.vlan?.id, ...addressing(one) })) }),
      };
    });

function addressing({ mtu, dhcp, addresses, routes, vip }: PlannedLink) {
  return {
    ...(mtu === undefined ? {} : { mtu }),
    ...(dhcp ? { dhcp: true } : {}),
    ...(addresses.length === 0 ? {} : { addresses: [...addresses] }),
    ...(routes.length === 0
      ? {}
      : {
          routes: routes.map(({ to, via }) => ({
            network: to ?? (via?.includes(':') ? '::/0' : '0.0.0.0/0'),
            ...(via === undefined ? {} : { gateway: via }),
          })),
        }),
    ...(vip === undefined ? {} : { vip: { ip: vip } }),
  };
}

const bondSection = ({ ports, mode, miimonMs, lacpRate, hashPolicy }: NonNullable<PlannedLink['bond']>) => ({
  interfaces: [...ports],
  mode,
  miimon: miimonMs,
  ...(hashPolicy === undefined ? {} : { xmitHashPolicy: hashPolicy }),
  ...(mode === '802.3ad' ? { lacpRate: lacpRate ?? 'slow' } : {}),
});
