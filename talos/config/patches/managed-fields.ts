import type { ConfigChange } from '../../diff/diff-configs.ts';

/** Selects config values by document (`main` or a kind) and path. An empty path selects the whole document. */
export interface FieldSelector {
  readonly document: string;
  readonly paths: readonly string[];
}

/** Fields that the rack file manages. A patch that changes one is rejected. */
const managedFields: readonly (FieldSelector & { readonly what: string })[] = [
  {
    document: 'main',
    paths: ['machine.install.disk', 'machine.install.diskSelector', 'machine.install.wipe'],
    what: "the install disk (set by the machine's disk key)",
  },
  {
    document: 'main',
    paths: ['machine.install.image'],
    what: 'the installer image (set in the talos section)',
  },
  { document: 'main', paths: ['machine.type'], what: 'the machine role' },
  { document: 'main', paths: ['machine.network.hostname'], what: 'the hostname' },
  {
    document: 'main',
    paths: ['cluster.controlPlane.endpoint', 'cluster.clusterName'],
    what: 'the cluster endpoint or name (set by network.vip and name)',
  },
  {
    document: 'main',
    paths: [
      ...['machine.token', 'machine.ca', 'cluster.id', 'cluster.secret', 'cluster.token', 'cluster.ca'],
      ...['cluster.aggregatorCA', 'cluster.serviceAccount', 'cluster.etcd.ca'],
      ...['cluster.secretboxEncryptionSecret', 'cluster.aescbcEncryptionSecret'],
    ],
    what: 'the cluster secrets',
  },
  { document: 'HostnameConfig', paths: [''], what: 'the hostname' },
  {
    document: 'Layer2VIPConfig',
    paths: [''],
    what: 'the control plane VIP (set by network.vip)',
  },
  {
    document: 'UnattendedInstallConfig',
    paths: [''],
    what: "the install disk or installer image (set by the machine's disk key and the talos section)",
  },
  { document: 'KubeClusterConfig', paths: [''], what: 'the cluster endpoint or name' },
  { document: 'DiscoveryIdentityConfig', paths: [''], what: 'the cluster secrets' },
  { document: 'KubeAPIServerCAConfig', paths: ['issuingCA', 'acceptedCAs[0]'], what: 'the cluster secrets' },
  { document: 'KubeAggregatorCAConfig', paths: ['issuingCA'], what: 'the cluster secrets' },
  { document: 'EtcdCAConfig', paths: ['issuingCA'], what: 'the cluster secrets' },
  { document: 'KubeEtcdEncryptionConfig', paths: [''], what: 'the cluster secrets' },
  { document: 'KubeServiceAccountConfig', paths: ['issuer'], what: 'the cluster secrets' },
];

/** Describes the managed setting that a change touches, or returns `undefined` if it touches none. */
export const managedSettingOf = (change: Pick<ConfigChange, 'document' | 'path'>): string | undefined =>
  managedFields.find((fields) => touchesFields(change, fields))?.what;

/** Whether a change touches one of these fields, a value below them, or a section that contains them. */
export function touchesFields(
  { document, path }: Pick<ConfigChange, 'document' | 'path'>,
  fields: FieldSelector,
): boolean {
  const [kind = ''] = document.split(' ');
  const isUnder = (prefix: string) =>
    prefix === '' || path === prefix || (path.startsWith(prefix) && ['.', '['].includes(path.charAt(prefix.length)));
  // A deletion can remove a whole section.
  const holds = (prefix: string) => prefix.startsWith(`${path}.`);
  return fields.document === kind && fields.paths.some((prefix) => isUnder(prefix) || holds(prefix));
}
