import type { BondSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { TalosContract } from '../../document/talos-contract.ts';
import { configDocument, type PlainDocument } from '../../document-builder/config-document.ts';
import type { PlannedLink } from './plan-links.ts';

/** Renders a link as documents, for Talos 1.12 and later. */
export function linkDocuments(contract: TalosContract, link: PlannedLink): PlainDocument[] {
  const { name, mtu, addresses, routes, dhcp, bond, vlan, bridge } = link;
  const common = {
    name,
    up: true,
    ...(mtu === undefined ? {} : { mtu }),
    ...(addresses.length === 0 ? {} : { addresses: addresses.map((address) => ({ address })) }),
    // A route without a destination is the default route.
    ...(routes.length === 0
      ? {}
      : {
          routes: routes.map(({ to, via }) => ({
            ...(to === undefined ? {} : { destination: to }),
            ...(via === undefined ? {} : { gateway: via }),
          })),
        }),
  };
  return [
    // A physical link without its own document would default to DHCP.
    bond !== undefined
      ? configDocument(contract, 'BondConfig', { ...common, links: [...bond.ports], ...bondSettings(bond) })
      : vlan !== undefined
        ? configDocument(contract, 'VLANConfig', { ...common, vlanID: vlan.id, parent: vlan.parent })
        : bridge !== undefined
          ? configDocument(contract, 'BridgeConfig', { ...common, links: [bridge.port], stp: { enabled: bridge.stp } })
          : configDocument(contract, 'LinkConfig', common),
    // The hostname comes from the rack file, never from the DHCP server.
    ...(dhcp ? [configDocument(contract, 'DHCPv4Config', { name, ignoreHostname: true })] : []),
  ];
}

/** How long a port must stay up or down, in milliseconds, before the bond acts on it. */
const settleMs = 200;

function bondSettings({ mode, miimonMs, lacpRate, hashPolicy }: BondSpec) {
  return {
    bondMode: mode,
    miimon: miimonMs,
    // The delays must be multiples of miimon, so they are omitted when it is 0.
    ...(miimonMs === 0 ? {} : { updelay: delayOf(miimonMs), downdelay: delayOf(miimonMs) }),
    ...(hashPolicy === undefined ? {} : { xmitHashPolicy: hashPolicy }),
    ...(mode === '802.3ad' ? lacp(lacpRate) : {}),
  };
}

/** The kernel's LACP defaults, which Talos requires explicitly. It rejects a priority of 0. */
const lacp = (lacpRate: BondSpec['lacpRate']) => ({ lacpRate: lacpRate ?? 'slow', adActorSysPrio: 65_535 });

const delayOf = (miimonMs: number) => Math.max(miimonMs, Math.floor(settleMs / miimonMs) * miimonMs);
