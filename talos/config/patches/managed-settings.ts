import { isDeepStrictEqual } from 'node:util';
import { subnetOf } from '../../../core/rack-spec/rack-network.ts';
import type { MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { isInSubnet } from '../../../core/values/ipv4.ts';
import type { ConfigDocument, ConfigProblem } from '../../document/config-document.ts';
import { clusterNetworkPlaces, hostnamePlaces, linkPlaces, readSetting, readTexts } from './read-settings.ts';

interface Context {
  readonly spec: RackSpec;
  readonly machine: MachineSpec;
  /** The patched config. */
  readonly documents: readonly ConfigDocument[];
}

/** A setting that the rack file owns. It is compared by value, whichever syntax a patch uses. */
interface ManagedSetting {
  /** Names the setting and its rack file key. */
  readonly what: string;
  readonly places: readonly string[];
  /** Whether the patched values contradict the rack file. Called only if they differ from the generated ones. */
  readonly contradicts?: (after: readonly string[], before: readonly string[], context: Context) => boolean;
}

const dropsAny = (after: readonly string[], before: readonly string[]) => before.some((one) => !after.includes(one));
const isOtherThan = (after: readonly string[], value: string) => after.some((one) => one !== value);

/** A default yields to a patch, unless the platform is rendered from it. An added IPv6 subnet changes neither. */
const clusterNetwork = (
  key: 'dnsDomain' | 'podSubnet' | 'serviceSubnet',
  standard: string,
  places: readonly string[],
) =>
  ({
    what: `what cluster.${key} sets; set that key in the rack file instead`,
    places,
    contradicts: (after, before, { spec }) =>
      dropsAny(after.length === 0 && key === 'dnsDomain' ? [standard] : after, before) &&
      (spec.cluster[key] !== standard || (spec.platform !== undefined && spec.platform.profile !== 'none')),
  }) satisfies ManagedSetting;

const managedSettings: readonly ManagedSetting[] = [
  {
    what: "the install disk (set by the machine's disk key)",
    places: [
      'machine.install.disk',
      'machine.install.diskSelector',
      'UnattendedInstallConfig:provisioning.diskSelector',
    ],
  },
  {
    what: "the members of the system disk's array (set by the machine's disk and mirrorDisk keys)",
    places: ['RAIDArrayConfig:provisioning.volumeSelector'],
    contradicts: dropsAny,
  },
  {
    what: 'the installer image (set by talos.version, and talos.schematic or talos.installer)',
    places: ['machine.install.image', 'UnattendedInstallConfig:installer'],
  },
  {
    what: 'the reboot after the install, which Rackwright waits for',
    places: ['UnattendedInstallConfig:reboot'],
    contradicts: (after) => isOtherThan(after, 'true'),
  },
  { what: "the machine role (set by the machine's role key)", places: ['machine.type'] },
  {
    what: "the hostname (set by the machine's name key, and network.domain)",
    places: hostnamePlaces,
  },
  {
    what: 'the cluster endpoint (set by network.vip; for a DNS name or load balancer, set network.endpoint)',
    places: ['cluster.controlPlane.endpoint', 'KubeClusterConfig:endpoint'],
  },
  { what: 'the cluster name (set by name)', places: ['cluster.clusterName', 'KubeClusterConfig:clusterName'] },
  {
    what: 'the API server port: the endpoint (network.vip or network.endpoint) and health checks use 6443',
    places: ['cluster.controlPlane.localAPIServerPort', 'KubeAPIServerConfig:apiPort'],
    contradicts: (after) => isOtherThan(after, '6443'),
  },
  {
    what: 'the control plane VIP (set by network.vip)',
    places: linkPlaces.vips,
    // A further VIP on another network does not move the endpoint.
    contradicts: (after, before, { spec, machine }) =>
      dropsAny(after, before) ||
      (before.length > 0 &&
        after.some((vip) => !before.includes(vip) && isInSubnet(vip, subnetOf(spec, machine.address).subnet))),
  },
  {
    what: "the machine's address (set by its address key)",
    places: linkPlaces.addresses,
    contradicts(after, before, { machine, documents }) {
      const has = (all: readonly string[]) => all.some((one) => one.split('/')[0] === machine.address);
      const dhcp = readTexts(documents, linkPlaces.dhcp);
      return has(before) && !has(after) && dhcp.every((one) => one === 'false');
    },
  },
  {
    what: 'the cluster secrets (use rackwright secrets import)',
    places: [
      ...['machine.token', 'machine.ca', 'cluster.id', 'cluster.secret', 'cluster.token', 'cluster.ca'],
      ...['cluster.aggregatorCA', 'cluster.serviceAccount', 'cluster.etcd.ca'],
      ...['cluster.secretboxEncryptionSecret', 'cluster.aescbcEncryptionSecret'],
      ...['DiscoveryIdentityConfig:clusterID', 'DiscoveryIdentityConfig:clusterSecret'],
      ...['KubeAPIServerCAConfig:issuingCA', 'KubeAggregatorCAConfig:issuingCA', 'EtcdCAConfig:issuingCA'],
      ...['KubeEtcdEncryptionConfig:config', 'KubeServiceAccountConfig:issuer'],
    ],
  },
  {
    what: 'the cluster secrets (use rackwright secrets import)',
    places: ['KubeAPIServerCAConfig:acceptedCAs'],
    contradicts: dropsAny,
  },
  clusterNetwork('dnsDomain', 'cluster.local', clusterNetworkPlaces.dnsDomain),
  clusterNetwork('podSubnet', '10.244.0.0/16', clusterNetworkPlaces.podSubnets),
  clusterNetwork('serviceSubnet', '10.96.0.0/16', clusterNetworkPlaces.serviceSubnets),
  {
    what: 'KubePrism: without a CNI from Talos (cluster.cni: none), Flux and Cilium reach the API on its port 7445',
    places: ['machine.features.kubePrism', 'KubePrismConfig:port'],
    contradicts: (after, before, { spec }) => spec.cluster.cni === 'none' && dropsAny(after, before),
  },
  {
    what: 'KubePrism: the cluster agent (clusterAgent) reaches the API on its port 7445',
    places: ['machine.features.kubePrism', 'KubePrismConfig:port'],
    contradicts: (after, before, { spec, machine }) =>
      spec.clusterAgent !== undefined &&
      spec.cluster.cni !== 'none' &&
      machine.role === 'controlplane' &&
      dropsAny(after, before),
  },
  {
    what: 'the time servers (set by network.timeServers)',
    places: ['machine.time.servers', 'TimeSyncConfig:ntp.servers'],
    contradicts: (after, before, { documents }) =>
      dropsAny(after, before) && readTexts(documents, ['machine.time.servers']).length > 0,
  },
  {
    what: 'the name servers (set by network.nameservers)',
    places: ['machine.network.nameservers', 'ResolverConfig:nameservers.address'],
    contradicts: (after, before, { documents }) =>
      dropsAny(after, before) &&
      readTexts(documents, ['machine.network.nameservers']).length > 0 &&
      // In the single-document layout, Talos itself lets a patch replace the list.
      documents.some(({ kind }) => kind === 'HostnameConfig'),
  },
  {
    what: "etcd's subnet (set by cluster.etcdSubnets)",
    places: ['cluster.etcd.subnet', 'cluster.etcd.advertisedSubnets'],
    contradicts: (after, before, { spec, documents }) =>
      spec.cluster.etcdSubnets !== undefined &&
      readTexts(documents, ['cluster.etcd.advertisedSubnets']).length > 0 &&
      dropsAny(after, before),
  },
];

/** Finds the settings in which a patched config contradicts the rack file, from which `generated` was rendered. */
export const findContradictions = (generated: readonly ConfigDocument[], context: Context): ConfigProblem[] =>
  managedSettings.flatMap(({ what, places, contradicts = () => true }) => {
    const [before, after] = [readSetting(generated, places), readSetting(context.documents, places)];
    const [old, now] = [before.map(({ text }) => text), after.map(({ text }) => text)];
    if (isDeepStrictEqual(old.toSorted(), now.toSorted()) || !contradicts(now, old, context)) return [];
    const { document = 'main', path = '' } =
      after.find(({ text }) => !old.includes(text)) ?? before.find(({ text }) => !now.includes(text)) ?? after[0] ?? {};
    return [{ document, path, message: `a patch must not change ${what}` }];
  });
