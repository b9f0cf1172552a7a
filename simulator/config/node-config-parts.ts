import { z } from 'zod';
import { type InstallDiskSpec, parseInstallDisk } from '../disk/match-disk.ts';
import { isTalosAtLeast } from '../node/talos-release.ts';
import type { ConfigDocuments } from './node-config-documents.ts';

type Main = ConfigDocuments['main'];
type Others = ConfigDocuments['others'];

interface LinkAddress {
  readonly link: string;
  readonly cidr: string;
}

const text = z.string().optional().catch(undefined);
const texts = z.array(z.string()).catch([]);
const addressed = z.looseObject({
  kind: z.string(),
  name: text,
  links: texts.optional(),
  parent: text,
  addresses: z.array(z.looseObject({ address: z.string() })).catch([]),
});

/** Static addresses by link. Those of a bond, bridge or VLAN are attributed to the underlying links. */
export function linkAddresses(others: Others): readonly LinkAddress[] {
  return others
    .filter(({ kind }) => ['LinkConfig', 'BondConfig', 'BridgeConfig', 'VLANConfig'].includes(String(kind)))
    .flatMap((document) => {
      const { kind, name, links = [], parent, addresses } = addressed.parse(document);
      const below = kind === 'LinkConfig' ? [name] : kind === 'VLANConfig' ? [parent] : links;
      return below.flatMap((link) => addresses.map(({ address }) => ({ link: link ?? '', cidr: address })));
    });
}

/** Static addresses from the v1alpha1 document, their only source in Talos 1.11. */
export const legacyAddresses = ({ machine }: Main): readonly LinkAddress[] =>
  (machine.network?.interfaces ?? []).flatMap(({ interface: link, addresses = [] }) =>
    addresses.map((cidr) => ({ link: link ?? '', cidr })),
  );

/** Whether any link has a default route: one without a destination, or for 0.0.0.0/0. */
export function hasDefaultRoute({ machine }: Main, others: Others): boolean {
  const routed = z.looseObject({ routes: z.array(z.looseObject({ destination: text, network: text })).catch([]) });
  const links = [...others, ...(machine.network?.interfaces ?? [])];
  return links.some((link) =>
    routed
      .parse(link)
      .routes.some(({ destination, network }) => (destination ?? network ?? '0.0.0.0/0') === '0.0.0.0/0'),
  );
}

/** The installer image and target disk. `undefined` if the machine waits for an explicit install, which 1.14 allows. */
export function readInstall(
  { machine }: Main,
  others: Others,
  minor: string,
): { readonly image: string | undefined; readonly disk: InstallDiskSpec } | { readonly problem: string } | undefined {
  const unattended = others.find(({ kind }) => kind === 'UnattendedInstallConfig');
  if (unattended !== undefined) {
    const read = unattendedShape.safeParse(unattended);
    if (!read.success) return { problem: 'UnattendedInstallConfig: the disk selector is missing' };
    const { installer, provisioning } = read.data;
    return { image: installer?.image, disk: { kind: 'expression', expression: provisioning.diskSelector.match } };
  }
  if (machine.install === undefined)
    return isTalosAtLeast(`${minor}.0`, 14) ? undefined : { problem: 'install instructions are required' };
  const disk = parseInstallDisk(machine.install);
  return 'problem' in disk ? disk : { image: machine.install.image, disk };
}

const unattendedShape = z.looseObject({
  installer: z.looseObject({ image: z.string().optional() }).optional(),
  provisioning: z.looseObject({ diskSelector: z.looseObject({ match: z.string() }) }),
});

const imaged = z.looseObject({ image: text });
const flag = z.boolean().optional().catch(undefined);
/** The v1alpha1 document uses `disabled`; KubeProxyConfig uses `enabled`. */
const proxied = z.looseObject({ image: text, disabled: flag, enabled: flag });

/** Kubernetes settings, from the v1alpha1 document or the dedicated documents of Talos 1.14. */
export function kubernetesOf({ machine, cluster }: Main, others: Others) {
  const ofKind = <Shape extends z.ZodType>(kind: string, shape: Shape) => {
    const found = others.find((document) => document['kind'] === kind);
    return found === undefined ? undefined : shape.safeParse(found).data;
  };
  const own = ofKind('KubeClusterConfig', z.looseObject({ clusterName: text, endpoint: text }));
  const ca = ofKind(
    'KubeAPIServerCAConfig',
    z.looseObject({ issuingCA: z.looseObject({ cert: text, key: text }).optional(), acceptedCAs: texts.optional() }),
  );
  const base64 = (pem: string | undefined) => Buffer.from(pem ?? '').toString('base64');
  const pair =
    ca === undefined
      ? cluster.ca
      : { crt: base64(ca.issuingCA?.cert ?? ca.acceptedCAs?.[0]), key: base64(ca.issuingCA?.key) };
  const hasDocuments = own !== undefined;
  const apiServer = ofKind('KubeAPIServerConfig', z.looseObject({ certExtraSANs: texts.optional() }));
  const taints = ofKind(
    'KubeNodeConfig',
    z.looseObject({ taints: z.record(z.string(), z.unknown()).optional() }),
  )?.taints;
  const imageOf = (kind: string, section: unknown): string =>
    ofKind(kind, imaged)?.image ?? imaged.safeParse(section).data?.image ?? '';
  const proxy = ofKind('KubeProxyConfig', proxied) ?? proxied.safeParse(cluster.proxy).data;
  const hasFlannel = others.some(({ kind }) => kind === 'KubeFlannelCNIConfig');
  return {
    clusterName: own?.clusterName ?? cluster.clusterName ?? '',
    endpoint: own?.endpoint ?? cluster.controlPlane?.endpoint ?? '',
    ca: pair,
    acceptedCAs: ca?.acceptedCAs?.map((pem) => ({ crt: base64(pem) })) ?? cluster.acceptedCAs,
    kubeletImage: ofKind('KubeletConfig', z.looseObject({ image: text }))?.image ?? machine.kubelet?.image ?? '',
    staticPods: {
      'kube-apiserver': imageOf('KubeAPIServerConfig', cluster.apiServer),
      'kube-controller-manager': imageOf('KubeControllerManagerConfig', cluster.controllerManager),
      'kube-scheduler': imageOf('KubeSchedulerConfig', cluster.scheduler),
    },
    proxyImage: proxy?.disabled === true || proxy?.enabled === false ? undefined : proxy?.image,
    coreDnsImage: imageOf('KubeCoreDNSConfig', cluster.coreDNS) || undefined,
    apiServerCertSans: apiServer?.certExtraSANs ?? cluster.apiServer?.certSANs ?? [],
    cni: hasDocuments ? (hasFlannel ? 'flannel' : 'none') : (cluster.network?.cni?.name ?? 'flannel'),
    schedulesOnControlPlanes: hasDocuments ? taints === undefined : cluster.allowSchedulingOnControlPlanes === true,
  };
}
