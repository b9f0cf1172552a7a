import { isMap, isSeq, type Node } from 'yaml';
import { type ConfigDocument, nodeAt, textOf, titleOf } from '../../document/config-document.ts';

/** A value of a config, with its location. */
export interface FoundValue {
  readonly document: string;
  readonly path: string;
  readonly text: string;
}

/**
 * Reads a setting from all the places that can hold it, each written as `Kind:path`, or as a bare path in the main
 * document. Lists along a path are searched item by item, and a section gives all values below it.
 */
export function readSetting(documents: readonly ConfigDocument[], places: readonly string[]): FoundValue[] {
  const found: FoundValue[] = [];
  for (const place of places) {
    const { kind, keys } = parsePlace(place);
    for (const document of documents) {
      if (document.kind !== kind) continue;
      const walk = (node: Node | undefined, depth: number, path: string): void => {
        const key = keys[depth];
        if (isSeq(node)) for (const item of node.items) walk(item as Node, depth, path);
        else if (isMap(node)) {
          for (const one of key === undefined ? node.items.map((pair) => textOf(pair.key)) : [key])
            walk(nodeAt(node, one), depth + 1, path === '' ? one : `${path}.${one}`);
        } else if (key === undefined && textOf(node) !== '')
          found.push({ document: titleOf(document), path, text: textOf(node) });
      };
      walk(document.root, 0, '');
    }
  }
  return found;
}

export const readTexts = (documents: readonly ConfigDocument[], places: readonly string[]): string[] =>
  readSetting(documents, places).map(({ text }) => text);

const parsedPlaces = new Map<string, { readonly kind: string; readonly keys: readonly string[] }>();

function parsePlace(place: string): { readonly kind: string; readonly keys: readonly string[] } {
  let parsed = parsedPlaces.get(place);
  if (parsed === undefined) {
    const [path = '', kind = ''] = place.split(':').toReversed();
    parsed = { kind, keys: path.split('.') };
    parsedPlaces.set(place, parsed);
  }
  return parsed;
}

export const clusterNetworkPlaces = {
  dnsDomain: ['cluster.network.dnsDomain', 'KubeNetworkConfig:dnsDomain'],
  podSubnets: ['cluster.network.podSubnets', 'KubeNetworkConfig:podSubnets'],
  serviceSubnets: ['cluster.network.serviceSubnets', 'KubeNetworkConfig:serviceSubnets'],
  nodeMask: [
    'KubeNetworkConfig:nodeCIDRMaskSizeIPv4',
    ...['cluster.controllerManager.', 'KubeControllerManagerConfig:'].flatMap((component) => [
      `${component}extraArgs.node-cidr-mask-size`,
      `${component}extraArgs.node-cidr-mask-size-ipv4`,
    ]),
  ],
  allocatesNodeCidrs: [
    'cluster.controllerManager.extraArgs.allocate-node-cidrs',
    'KubeControllerManagerConfig:extraArgs.allocate-node-cidrs',
  ],
} as const;

const linkKinds = ['LinkConfig', 'BondConfig', 'BridgeConfig', 'VLANConfig', 'DummyLinkConfig', 'VRFConfig'];
const legacyLinks = ['machine.network.interfaces', 'machine.network.interfaces.vlans'];

export const linkPlaces = {
  addresses: [
    ...linkKinds.map((kind) => `${kind}:addresses.address`),
    ...legacyLinks.map((link) => `${link}.addresses`),
  ],
  vips: ['Layer2VIPConfig:name', ...legacyLinks.map((link) => `${link}.vip.ip`)],
  dhcp: ['DHCPv4Config:name', ...legacyLinks.map((link) => `${link}.dhcp`)],
} as const;

export const hostnamePlaces = ['machine.network.hostname', 'HostnameConfig:hostname'] as const;
