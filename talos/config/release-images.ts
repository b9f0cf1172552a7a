/** The images that a Talos release runs unless the machine config names others. */
export type ReleaseImages = Readonly<Record<string, string>>;

type Row = readonly [
  minor: number,
  firstPatch: number,
  lastPatch: number,
  etcd: string,
  coreDns: string,
  pause: string,
  flannel: string,
  networkPolicies?: string,
];

/** From pkg/machinery/constants and pkg/images of each release. The versions change between patch releases. */
const rows: readonly Row[] = [
  [11, 0, 0, 'v3.6.4', 'v1.12.2', '3.10', 'v0.27.2'],
  [11, 1, 2, 'v3.6.4', 'v1.12.3', '3.10', 'v0.27.2'],
  [11, 3, 6, 'v3.6.5', 'v1.12.4', '3.10', 'v0.27.4'],
  [12, 0, 4, 'v3.6.7', 'v1.13.2', '3.10', 'v0.27.4'],
  [12, 5, 6, 'v3.6.8', 'v1.13.2', '3.10', 'v0.27.4'],
  [12, 7, 7, 'v3.6.9', 'v1.13.2', '3.10', 'v0.27.4'],
  [12, 8, 8, 'v3.6.11', 'v1.14.3', '3.10.1', 'v0.27.4'],
  [12, 9, 11, 'v3.6.11', 'v1.14.2', '3.10.1', 'v0.27.4'],
  [13, 0, 0, 'v3.6.9', 'v1.14.2', '3.10.1', 'v0.28.4', 'v1.0.0'],
  [13, 1, 3, 'v3.6.11', 'v1.14.2', '3.10.1', 'v0.28.4', 'v1.0.0'],
  [13, 4, 6, 'v3.6.12', 'v1.14.2', '3.10.1', 'v0.28.5', 'v1.0.0'],
  [13, 7, 7, 'v3.6.12', 'v1.14.4', '3.10.1', '0.28.7', 'v1.1.0'],
  [13, 8, 9, 'v3.6.12', 'v1.14.6', '3.10.1', '0.28.8', 'v1.1.0'],
  [14, 1, 1, '3.7.1', 'v1.14.7', '3.10.2', '0.28.9', 'v1.1.1'],
];

/** Returns the default images of exactly this release, or `undefined` if it is not known. */
export function releaseImagesOf(release: string): ReleaseImages | undefined {
  const [, minor = NaN, patch = NaN] = /^v1\.(\d+)\.(\d+)$/.exec(release)?.map(Number) ?? [];
  const row = rows.find(([of, first, last]) => of === minor && first <= patch && patch <= last);
  if (row === undefined) return undefined;
  const [, , , etcd, coreDns, pause, flannel, networkPolicies] = row;
  return {
    etcd: `${minor === 11 ? 'gcr.io/etcd-development' : 'registry.k8s.io'}/etcd:${etcd}`,
    coreDns: `registry.k8s.io/coredns/coredns:${coreDns}`,
    pause: `registry.k8s.io/pause:${pause}`,
    ...podNetworkImages(flannel, networkPolicies),
  };
}

const podNetworkImages = (flannel: string, networkPolicies: string | undefined): ReleaseImages => ({
  flannel: `ghcr.io/siderolabs/flannel:${flannel}`,
  ...(networkPolicies && { networkPolicies: `registry.k8s.io/networking/kube-network-policies:${networkPolicies}` }),
});

/** The source files in which a release names its default images. */
export const releaseSourceUrls = (release: string): readonly string[] =>
  ['pkg/machinery/constants/constants.go', 'pkg/images/list.go'].map(
    (path) => `https://raw.githubusercontent.com/siderolabs/talos/${release}/${path}`,
  );

/** Reads the default images from the text of those files. Returns `undefined` if one is not found. */
export function parseReleaseImages(source: string): ReleaseImages | undefined {
  const constant = (name: string) =>
    new RegExp(String.raw`^\s*(?:const )?${name} += "([\w./:-]+)"`, 'm').exec(source)?.[1];
  const names = [
    'EtcdImage',
    'DefaultEtcdVersion',
    'CoreDNSImage',
    'DefaultCoreDNSVersion',
    'DefaultSandboxImage',
    'FlannelVersion',
  ];
  const [etcd, etcdTag, coreDns, coreDnsTag, pause, flannel] = names.map(constant);
  if (!etcd || !etcdTag || !coreDns || !coreDnsTag || !pause || !flannel) return undefined;
  return {
    etcd: `${etcd}:${etcdTag}`,
    coreDns: `${coreDns}:${coreDnsTag}`,
    pause,
    ...podNetworkImages(flannel, constant('KubeNetworkPoliciesVersion')),
  };
}
