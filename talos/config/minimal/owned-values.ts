import { apiEndpoint } from '../../../core/rack-spec/rack-network.ts';
import { talosOf } from '../../../core/rack-spec/talos-of.ts';
import { componentImagePaths } from '../../change/component-images.ts';
import { installDiskExpression, installDiskPath, installDiskSelector } from '../../document/install-disk-selector.ts';
import type { CertificateAndKey } from '../../keys/certificates/certificate.ts';
import { encodePair, encodePem } from '../../keys/certificates/pem-base64.ts';
import { clusterSubnets } from '../documents/cluster-config.ts';
import { diskEncryption } from '../documents/disk-encryption.ts';
import { encryptionAtRest } from '../documents/kubernetes-documents.ts';
import { kubernetesImages } from '../documents/kubernetes-images.ts';
import { hostnameOf } from '../documents/network-documents.ts';
import { failureDomainLabels } from '../documents/node-labels.ts';
import { mirrorSections } from '../documents/registry-mirrors.ts';
import { installerImage } from '../installer-image.ts';
import type { MachineConfigRequest } from '../machine-config-request.ts';

/** A value of a minimal base: one that comes from the rack file or the secrets, and not from a patch. */
export interface OwnedValue {
  /** Document kind; empty for the main document. */
  readonly kind: string;
  readonly path: readonly string[];
  readonly value: unknown;
  /** Names the value and its source if a patch must not change it. */
  readonly fixedBy?: string | undefined;
  /** Whether a patch may spell a fixed value like this. */
  readonly accepts?: (text: string) => boolean;
  /** Only an install or an upgrade changes it; see `preserveLiveValues`. */
  readonly changedBy?: 'install' | 'upgrade';
}

/** Whether the machine's config has a document of this kind. */
export type HasKind = (kind: string) => boolean;

/**
 * Lists the values of a minimal base. Each goes into its own document if the config has one of that kind, and otherwise
 * into the main document, so any layout can be rendered, including a partly migrated one.
 */
export const ownedValues = (request: MachineConfigRequest, has: HasKind): OwnedValue[] =>
  [identity, sharedSecrets, controlPlaneSecrets, networks, images, install, machineKeys]
    .flatMap((list) => list(request, has))
    .filter(({ value }) => value !== undefined);

/** A place is `Kind:path`, or a bare path in the main document. */
function at(place: string, value: unknown, fixedBy?: string): OwnedValue {
  const [path = '', kind = ''] = place.split(':').toReversed();
  return { kind, path: path.split('.'), value, fixedBy };
}

/** Returns the first place if the config has its document. */
const either = (has: HasKind, own: string, main: string): string => (has(own.split(':')[0] ?? '') ? own : main);

function identity({ spec, machine, keepsHostname }: MachineConfigRequest, has: HasKind): OwnedValue[] {
  const endpoint = apiEndpoint(spec);
  return [
    at('version', 'v1alpha1'),
    at('machine.type', machine.role, "the machine role (set by the machine's role key)"),
    at(either(has, 'KubeClusterConfig:clusterName', 'cluster.clusterName'), spec.name),
    {
      ...at(
        either(has, 'KubeClusterConfig:endpoint', 'cluster.controlPlane.endpoint'),
        endpoint,
        'the cluster endpoint (set by network.vip or network.endpoint)',
      ),
      accepts: (text) => URL.parse(text)?.origin === URL.parse(endpoint)?.origin,
    },
    {
      ...at(
        either(has, 'HostnameConfig:hostname', 'machine.network.hostname'),
        keepsHostname === true ? undefined : hostnameOf(spec, machine),
        "the hostname (set by the machine's name and domain keys)",
      ),
      accepts: (text) => nodeNameOf(text) === machine.name,
    },
  ];
}

/** Returns the name under which Talos registers a machine with this hostname in Kubernetes. */
export const nodeNameOf = (hostname: string): string =>
  (hostname.split('.')[0] ?? '')
    .toLowerCase()
    .replaceAll('_', '-')
    .replaceAll(/[^a-z0-9-]/g, '')
    .replaceAll(/^-+|-+$/g, '');

const secret = 'the cluster secrets (use rackwright secrets import)';

const authority = (has: HasKind, kind: string, main: string, ca: CertificateAndKey): OwnedValue =>
  has(kind) ? at(`${kind}:issuingCA`, { cert: ca.crt, key: ca.key }, secret) : at(main, encodePair(ca), secret);

function sharedSecrets({ machine, secrets }: MachineConfigRequest, has: HasKind): OwnedValue[] {
  const { osCa, kubernetesCa } = secrets;
  const withoutKey = (place: string, { crt }: CertificateAndKey) => at(place, { crt: encodePem(crt), key: '' }, secret);
  return [
    at('machine.token', secrets.trustdToken, secret),
    at('cluster.token', secrets.bootstrapToken, secret),
    at(either(has, 'DiscoveryIdentityConfig:clusterID', 'cluster.id'), secrets.clusterId, secret),
    at(either(has, 'DiscoveryIdentityConfig:clusterSecret', 'cluster.secret'), secrets.clusterSecret, secret),
    ...(machine.role === 'controlplane'
      ? [
          at('machine.ca', encodePair(osCa), secret),
          authority(has, 'KubeAPIServerCAConfig', 'cluster.ca', kubernetesCa),
        ]
      : [
          withoutKey('machine.ca', osCa),
          has('KubeAPIServerCAConfig')
            ? at('KubeAPIServerCAConfig:acceptedCAs', [kubernetesCa.crt])
            : withoutKey('cluster.ca', kubernetesCa),
        ]),
  ];
}

function controlPlaneSecrets({ spec, machine, secrets }: MachineConfigRequest, has: HasKind): OwnedValue[] {
  if (machine.role !== 'controlplane') return [];
  return [
    authority(has, 'KubeAggregatorCAConfig', 'cluster.aggregatorCA', secrets.aggregatorCa),
    authority(has, 'EtcdCAConfig', 'cluster.etcd.ca', secrets.etcdCa),
    ...(has('KubeServiceAccountConfig')
      ? [
          at('KubeServiceAccountConfig:issuer.privateKey', secrets.serviceAccountKey, secret),
          at('KubeServiceAccountConfig:issuer.issuerURL', apiEndpoint(spec)),
        ]
      : [at('cluster.serviceAccount', { key: encodePem(secrets.serviceAccountKey) }, secret)]),
    // A config with several encryption keys is kept whole in a patch.
    ...(has('KubeEtcdEncryptionConfig')
      ? [at('KubeEtcdEncryptionConfig:config', encryptionAtRest(secrets))]
      : [
          at('cluster.secretboxEncryptionSecret', secrets.secretboxEncryptionSecret, secret),
          at('cluster.aescbcEncryptionSecret', secrets.aescbcEncryptionSecret, secret),
        ]),
  ];
}

function networks({ spec }: MachineConfigRequest, has: HasKind): OwnedValue[] {
  const { nameservers, timeServers } = spec.network;
  const ifAny = (list: readonly unknown[]) => (list.length === 0 ? undefined : list);
  return [
    ...Object.entries({ dnsDomain: spec.cluster.dnsDomain, ...clusterSubnets(spec) }).map(([key, value]) =>
      at(either(has, `KubeNetworkConfig:${key}`, `cluster.network.${key}`), value),
    ),
    at(
      either(has, 'ResolverConfig:nameservers', 'machine.network.nameservers'),
      ifAny(has('ResolverConfig') ? nameservers.map((address) => ({ address })) : nameservers),
      'the name servers (set by network.nameservers)',
    ),
    at(
      either(has, 'TimeSyncConfig:ntp.servers', 'machine.time.servers'),
      ifAny(timeServers),
      'the time servers (set by network.timeServers)',
    ),
  ];
}

function images({ spec, machine }: MachineConfigRequest, has: HasKind): OwnedValue[] {
  const { kubelet, ...others } = kubernetesImages(spec.kubernetes.version);
  const all = machine.role === 'controlplane' ? [kubelet, ...Object.values(others)] : [kubelet];
  return all.flatMap((value) => {
    const places = componentImagePaths.filter(({ part }) => value.includes(`/${part}:`));
    const [place] = [...places.filter(({ kind }) => kind !== '' && has(kind)), ...places];
    // In the layout of Talos 1.14, kube-proxy is turned off by omitting its document.
    const isOff = place?.part === 'kube-proxy' && place.kind === '' && has('KubeNetworkConfig');
    return place === undefined || isOff ? [] : { kind: place.kind, path: place.path, value, changedBy: 'upgrade' };
  });
}

function install({ spec, machine, installDisk }: MachineConfigRequest, has: HasKind): OwnedValue[] {
  const path = installDiskPath(installDisk);
  const selector = path === undefined ? installDiskSelector(installDisk, machine.name) : undefined;
  const image = installerImage(talosOf(spec, machine));
  const byDisk = "the install disk (set by the machine's disk key)";
  const byTalos = 'the installer image (set by talos.version, and talos.schematic or talos.installer)';
  const match = selector === undefined ? `${JSON.stringify(path)} in disk.symlinks` : installDiskExpression(selector);
  const values = has('UnattendedInstallConfig')
    ? [
        at('UnattendedInstallConfig:installer.image', image, byTalos),
        at('UnattendedInstallConfig:provisioning.diskSelector', { match }, byDisk),
        at('UnattendedInstallConfig:provisioning.wipe', false),
      ]
    : [
        // The key that is not used is listed too, so that no patch sets it.
        at('machine.install.disk', path ?? null, byDisk),
        at('machine.install.diskSelector', selector ?? null, byDisk),
        at('machine.install.image', image, byTalos),
        at('machine.install.wipe', false),
      ];
  return values.map((one) => ({ ...one, changedBy: 'install' }));
}

function machineKeys({ spec, machine }: MachineConfigRequest, has: HasKind): OwnedValue[] {
  const entries = (place: string, table: object = {}) =>
    Object.entries(table).map(([key, value]) => {
      const parent = at(place, value);
      return { ...parent, path: [...parent.path, key] };
    });
  return [
    ...entries('machine', diskEncryption(machine)),
    ...entries(either(has, 'KubeNodeConfig:labels', 'machine.nodeLabels'), failureDomainLabels(machine)),
    ...Object.entries(mirrorSections(spec).registries ?? {}).flatMap(([key, table]) =>
      entries(`machine.registries.${key}`, table),
    ),
  ];
}
