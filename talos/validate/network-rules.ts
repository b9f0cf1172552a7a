import { isAddress, isPrefix } from '../document/value-formats.ts';
import type { ConfigReader } from './config-reader.ts';
import {
  atMostOne,
  between,
  isSet,
  notNegative,
  pathsOf,
  type Rule,
  type RulesByKind,
  required,
  valid,
} from './document-rules.ts';
import { isSubnet } from './network-text.ts';

const address = (pattern: string): Rule => valid(pattern, isAddress, 'must be an IP address');
const prefix = (pattern: string): Rule => valid(pattern, isPrefix, 'must be a subnet, such as 10.0.0.0/24');
const wireguardKey = (pattern: string): Rule => valid(pattern, /^[A-Za-z0-9+/]{43}=$/, 'must be 32 bytes in base64');
const link = required('name', 'addresses[].address');

const dhcp: Rule = (document) => {
  required('name')(document);
  if ((document.text('clientIdentifier').toLowerCase() === 'duid') !== isSet(document, 'duidRaw'))
    document.refuse('duidRaw', 'must be set exactly if clientIdentifier is duid');
};

const resolver: Rule = (document) => {
  for (const { path } of document.below('nameservers')) {
    const isEncrypted = /^do[th]$/i.test(document.text(`${path}.protocol`));
    if (isEncrypted !== isSet(document, `${path}.tlsServerName`))
      document.refuse(`${path}.tlsServerName`, 'must be set exactly if the protocol is DoT or DoH');
  }
  for (const key of ['hostDNS.forwardKubeDNSToHost', 'hostDNS.resolveMemberNames'])
    if (document.isTrue(key) && !document.isTrue('hostDNS.enabled')) document.refuse(key, 'requires hostDNS.enabled');
};

const portRanges: Rule = (document) => {
  const ranges = pathsOf(document, 'portSelector.ports[]')
    .map((path) => {
      const [first = 0, last = first] = document.text(path).split('-').map(Number);
      return { path, first, last };
    })
    .toSorted((one, other) => one.first - other.first);
  for (const [at, { path, first, last }] of ranges.entries())
    if (first > last || first <= (ranges[at - 1]?.last ?? -1))
      document.refuse(path, 'is reversed or overlaps another range');
};

const routingRule: Rule = (document) => {
  if (!isSet(document, 'table') && /^(unspec|unicast|)$/i.test(document.text('action')))
    document.refuse('table', 'is required');
  if (Number(document.text('fwMask')) > 0 && !Number(document.text('fwMark')))
    document.refuse('fwMask', 'requires fwMark');
};

const probe = [notNegative('timeout'), notNegative('interval'), notNegative('failureThreshold')];

export const networkRules: RulesByKind = {
  LinkConfig: [link],
  DummyLinkConfig: [link],
  BridgeConfig: [link],
  BondConfig: [link, required('links', 'bondMode')],
  VLANConfig: [link, required('vlanID', 'parent'), between('vlanID', 1, 4094)],
  VRFConfig: [link, required('table'), valid('table', /^\d+$/, 'must not be a reserved table')],
  VethConfig: [
    link,
    required('peer.name', 'peer.addresses[].address'),
    ...['name', 'peer.name'].map((path) => valid(path, /^[^\s/:]{1,15}$/, 'is not a link name')),
  ],
  WireguardConfig: [
    link,
    required('privateKey', 'peers[].publicKey'),
    ...['privateKey', 'peers[].publicKey', 'peers[].presharedKey'].map(wireguardKey),
    between('listenPort', 0, 65_535),
    notNegative('peers[].persistentKeepaliveInterval'),
  ],
  LinkAliasConfig: [required('name', 'selector.match')],
  EthernetConfig: [required('name')],
  DHCPv4Config: [dhcp],
  DHCPv6Config: [dhcp],
  Layer2VIPConfig: [required('name', 'link'), address('name')],
  HCloudVIPConfig: [required('name', 'link', 'apiToken'), address('name')],
  BlackholeRouteConfig: [required('name'), prefix('name')],
  RoutingRuleConfig: [required('name'), between('name', 1, 32_765), routingRule],
  BGPInstanceConfig: [
    required('name', 'localASN', 'importRoutes[].bgpInstance', 'importRoutes[].prefixes'),
    between('localASN', 1, 2 ** 32 - 1),
  ],
  ResolverConfig: [required('nameservers[].address'), resolver],
  StaticHostConfig: [required('name', 'hostnames'), address('name')],
  TimeSyncConfig: [atMostOne('ntp', 'ptp'), notNegative('bootTimeout')],
  TCPProbeConfig: [required('name', 'endpoint'), ...probe],
  HTTPProbeConfig: [required('name', 'url'), valid('url', /^https?:\/\/[^/]/, 'must be an HTTP URL'), ...probe],
  KubeSpanConfig: [between('mtu', 1280, 65_535), valid('filters.endpoints[]', isSubnet, 'must be a subnet')],
  NetworkRuleConfig: [required('name', 'portSelector.ports', 'ingress[].subnet'), portRanges],
};

/** Checks `machine.network.interfaces`. */
export function checkLegacyInterfaces(main: ConfigReader): void {
  const devices = pathsOf(main, 'machine.network.interfaces[]');
  const members = devices
    .flatMap((at) => [...pathsOf(main, `${at}.bond.interfaces[]`), ...pathsOf(main, `${at}.bridge.interfaces[]`)])
    .map((path) => main.text(path));
  for (const at of devices.filter((one) => !main.isTrue(`${one}.ignore`))) {
    if (isSet(main, `${at}.interface`) === isSet(main, `${at}.deviceSelector`))
      main.refuse(at, 'must have either interface or deviceSelector');
    const hasAddress =
      main.isTrue(`${at}.dhcp`) || ['cidr', 'addresses', 'vip'].some((key) => isSet(main, `${at}.${key}`));
    if (hasAddress && members.includes(main.text(`${at}.interface`)))
      main.refuse(at, 'is a member of a bond or bridge, so it cannot have an address');
    const rules = [
      ...[at, `${at}.vlans[]`].map((one) =>
        valid(
          `${one}.addresses[]`,
          (text) => isAddress(text) || isPrefix(text),
          'must be an IP address, with or without a prefix length',
        ),
      ),
      atMostOne(`${at}.cidr`, `${at}.addresses`),
      atMostOne(`${at}.bond.interfaces`, `${at}.bond.deviceSelectors`),
      valid(
        `${at}.bond.mode`,
        /^(balance-(rr|xor|tlb|alb)|active-backup|broadcast|802\.3ad)$/,
        'is not a bonding mode',
      ),
      required(`${at}.vlans[].vlanId`),
      ...['vip.ip', 'routes[].gateway', 'routes[].source'].map((key) => address(`${at}.${key}`)),
      prefix(`${at}.routes[].network`),
    ];
    for (const rule of rules) rule(main);
    for (const route of pathsOf(main, `${at}.routes[]`))
      if (!isSet(main, `${route}.network`) && !isSet(main, `${route}.gateway`))
        main.refuse(route, 'requires network or gateway');
  }
}
