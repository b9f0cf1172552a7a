import { type ArrayConfig, arrayShape } from '../disk/assemble-arrays.ts';
import type { InstallDiskSpec } from '../disk/match-disk.ts';
import { talosMinor } from '../node/talos-release.ts';
import { readDocuments } from './node-config-documents.ts';
import { hasDefaultRoute, kubernetesOf, legacyAddresses, linkAddresses, readInstall } from './node-config-parts.ts';

/** The parts of a machine config that a simulated node uses. */
export interface NodeConfig {
  readonly text: string;
  readonly type: 'controlplane' | 'worker';
  readonly token: string;
  readonly machineCa: CaPair;
  /** The machine CA and the additional accepted CAs. */
  readonly trusted: readonly string[];
  readonly certSans: readonly string[];
  /** `undefined`: the node derives a name from its hardware, as with `auto: stable`. */
  readonly hostname: string | undefined;
  readonly arrays: readonly ArrayConfig[];
  /** `undefined`: the node does not install automatically (1.14). */
  readonly install: { readonly image: string | undefined; readonly disk: InstallDiskSpec } | undefined;
  readonly addresses: readonly { readonly link: string; readonly cidr: string }[];
  readonly vip: string | undefined;
  /** Links configured as down. */
  readonly linksDown: readonly string[];
  /** The node has a default route or a probe. Talos needs one of them to report ready. */
  readonly isConnected: boolean;
  readonly cluster: ClusterConfig;
  /** The kubelet's version. */
  readonly kubernetesVersion: string;
  /** Images of the static pods of a control plane, by name. */
  readonly staticPods: Readonly<Record<StaticPodName, string>>;
  /** `undefined` when Talos does not deploy kube-proxy. */
  readonly proxyImage: string | undefined;
  /** `undefined` for the Talos default. */
  readonly coreDnsImage: string | undefined;
}

export type StaticPodName = 'kube-apiserver' | 'kube-controller-manager' | 'kube-scheduler';

export interface ClusterConfig {
  readonly name: string;
  readonly endpoint: URL;
  readonly token: string;
  readonly ca: CaPair;
  readonly trusted: readonly string[];
  /** Control planes only. */
  readonly etcdCa: CaPair | undefined;
  /** Cluster discovery is enabled, so nodes learn each other's addresses without Kubernetes. */
  readonly isDiscovered: boolean;
  /** etcd listens on all addresses of the node, including the VIP. */
  readonly isEtcdOnVip: boolean;
  readonly apiServerCertSans: readonly string[];
  readonly cni: string;
  readonly schedulesOnControlPlanes: boolean;
}

interface CaPair {
  /** PEM. */
  readonly crt: string;
  /** PEM; absent on workers. */
  readonly key: string | undefined;
}

/**
 * Supported Kubernetes minors per Talos minor, from the Talos compatibility tables. Talos checks image tags against
 * them on apply.
 */
const kubernetesMinors: Readonly<Record<string, readonly [number, number]>> = {
  'v1.11': [29, 34],
  'v1.12': [30, 35],
  'v1.13': [31, 36],
  'v1.14': [32, 37],
  'v1.15': [33, 38],
};

/**
 * Parses a multi-document machine config as this Talos version does in metal mode. Validation is partial: it covers
 * what an install depends on and unknown keys in the top two levels. test/peers validates configs with the real Talos
 * loader.
 */
export function readNodeConfig(
  text: string,
  talosVersion: string,
): { readonly config: NodeConfig } | { readonly problems: readonly string[] } {
  const problems: string[] = [];
  const refuse = (problem: string) => {
    problems.push(problem);
  };
  const minor = `v1.${talosMinor(talosVersion)}`;
  const documents = readDocuments(text, minor);
  if ('problems' in documents) return documents;
  const { main, others } = documents;
  const { machine, cluster } = main;
  const kubernetes = kubernetesOf(main, others);
  const isControlPlane = machine.type === 'controlplane';

  const ofKind = (kind: string) => others.filter((document) => document['kind'] === kind);
  const hostnameDocument = ofKind('HostnameConfig')[0];
  const hostname = hostnameDocument?.['hostname'] ?? main.machine.network?.hostname;
  if (hostname !== undefined && hostnameDocument?.['auto'] === 'stable') {
    refuse('HostnameConfig: hostname and auto: stable exclude each other');
  }
  const addresses = [...linkAddresses(others), ...legacyAddresses(main)];
  for (const { cidr } of addresses) {
    if (!/^\d+\.\d+\.\d+\.\d+\/\d+$/.test(cidr)) refuse(`${cidr} is not an address with a prefix length`);
  }
  const legacy = main.machine.network;
  const vip =
    ofKind('Layer2VIPConfig')[0]?.['name'] ?? legacy?.interfaces?.find((one) => one.vip !== undefined)?.vip?.ip;
  if (vip !== undefined && !isControlPlane) refuse('virtual (shared) IP is not allowed on non-controlplane nodes');

  const machineCa = pairOf('machine.ca', machine.ca, refuse);
  const clusterCa = pairOf('cluster.ca', kubernetes.ca, refuse);
  if (isControlPlane && machineCa.key === undefined) refuse('issuing CA key is required for controlplane nodes');
  if (isControlPlane && clusterCa.key === undefined) refuse('cluster.ca.key is required for controlplane nodes');
  if (!isControlPlane && machineCa.key !== undefined) refuse('issuing CA key is not allowed on non-controlplane nodes');
  if (!isControlPlane && clusterCa.key !== undefined) refuse('cluster.ca.key is not allowed on non-controlplane nodes');
  if (!isControlPlane && cluster.etcd !== undefined) refuse('cluster.etcd is not allowed on non-controlplane nodes');
  const etcdCa = cluster.etcd?.ca === undefined ? undefined : pairOf('cluster.etcd.ca', cluster.etcd.ca, refuse);
  if (isControlPlane && etcdCa?.key === undefined) refuse('cluster.etcd.ca with its key is required');
  if (cluster.discovery?.enabled === true && (cluster.id === undefined || cluster.secret === undefined)) {
    refuse('cluster discovery needs cluster.id and cluster.secret');
  }

  const endpoint = URL.parse(kubernetes.endpoint);
  if (endpoint?.protocol !== 'https:') refuse(`invalid controlplane endpoint: ${kubernetes.endpoint}`);
  const install = readInstall(main, others, minor);
  if (install !== undefined && 'problem' in install) refuse(install.problem);
  const kubernetesVersion = kubernetes.kubeletImage.split(':').at(-1) ?? '';
  const [oldest, newest] = kubernetesMinors[minor] ?? [0, 0];
  const kubernetesMinor = Number(/^v1\.(\d+)\.\d+/.exec(kubernetesVersion)?.[1] ?? Number.NaN);
  if (!(kubernetesMinor >= oldest && kubernetesMinor <= newest)) {
    refuse(`version of Kubernetes "${kubernetesVersion}" is not supported by Talos ${talosVersion}`);
  }
  if (problems.length > 0 || endpoint === null || (install !== undefined && 'problem' in install)) return { problems };
  return {
    config: {
      text,
      type: machine.type,
      token: machine.token,
      machineCa,
      trusted: trustedOf(machineCa, machine.acceptedCAs),
      certSans: machine.certSANs ?? [],
      hostname: typeof hostname === 'string' ? hostname : undefined,
      install,
      arrays: ofKind('RAIDArrayConfig').flatMap((document) => arrayShape.safeParse(document).data ?? []),
      addresses,
      vip: typeof vip === 'string' ? vip : undefined,
      linksDown: ofKind('LinkConfig').flatMap(({ name, up }) => (up === false ? [String(name)] : [])),
      isConnected: addresses.length === 0 || hasDefaultRoute(main, others) || ofKind('TCPProbeConfig').length > 0,
      cluster: {
        name: kubernetes.clusterName,
        endpoint,
        token: cluster.token ?? '',
        ca: clusterCa,
        trusted: trustedOf(clusterCa, kubernetes.acceptedCAs),
        etcdCa,
        isDiscovered: cluster.discovery?.enabled ?? ofKind('DiscoveryServiceConfig').length > 0,
        isEtcdOnVip: cluster.etcd?.advertisedSubnets === undefined && cluster.etcd?.listenSubnets === undefined,
        apiServerCertSans: kubernetes.apiServerCertSans,
        cni: kubernetes.cni,
        schedulesOnControlPlanes: kubernetes.schedulesOnControlPlanes,
      },
      kubernetesVersion,
      staticPods: kubernetes.staticPods,
      proxyImage: kubernetes.proxyImage,
      coreDnsImage: kubernetes.coreDnsImage,
    },
  };
}

function pairOf(
  path: string,
  pair: { crt?: string | undefined; key?: string | undefined } | undefined,
  refuse: (problem: string) => void,
): CaPair {
  const pem = (text: string | undefined) => Buffer.from(text ?? '', 'base64').toString();
  const crt = pem(pair?.crt);
  if (!crt.startsWith('-----BEGIN CERTIFICATE-----')) refuse(`${path}.crt: not a certificate`);
  const key = pem(pair?.key);
  if (key !== '' && !/^-----BEGIN [A-Z0-9 ]*PRIVATE KEY-----/.test(key)) refuse(`${path}.key: not a private key`);
  return { crt, key: key === '' ? undefined : key };
}

const trustedOf = (own: CaPair, accepted: readonly { readonly crt: string }[] = []) => [
  own.crt,
  ...accepted.map(({ crt }) => Buffer.from(crt, 'base64').toString()),
];
