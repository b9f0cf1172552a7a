import type { Role } from '../../core/rack-spec/keys/machine-entry.ts';
import { type ComponentImages, imagesOf } from '../change/component-images.ts';
import { type BuiltInComponents, builtInComponentsOf } from '../config/documents/built-in-components.ts';
import { clusterNetworkPlaces, hostnamePlaces, linkPlaces, readTexts } from '../config/patches/read-settings.ts';
import { configUnreadable } from '../diff/diff-faults.ts';
import { parseDocuments } from '../document/parse-documents.ts';

/** The settings of a live config that a rack file has keys for, or that an operator should be warned of. */
export interface ConfigFacts {
  readonly role: Role;
  /** `undefined` if it comes from DHCP or is generated. */
  readonly hostname: string | undefined;
  readonly clusterName: string | undefined;
  readonly endpoint: string | undefined;
  readonly apiPort: string;
  readonly vips: readonly string[];
  /** Without prefix lengths. */
  readonly staticAddresses: readonly string[];
  readonly nameservers: readonly string[];
  readonly timeServers: readonly string[];
  readonly dnsDomain: string | undefined;
  readonly podSubnets: readonly string[];
  readonly serviceSubnets: readonly string[];
  readonly installer: string | undefined;
  readonly images: ComponentImages;
  readonly components: BuiltInComponents;
  /** It trusts a further CA, as during a rotation. */
  readonly hasAcceptedCas: boolean;
  readonly hasSideroLink: boolean;
}

/** Throws `talos/config-unreadable`. */
export function readConfigFacts(config: string): ConfigFacts {
  const { documents, problems } = parseDocuments(config);
  if (problems.length > 0) throw configUnreadable({ problems });
  const all = (...places: readonly string[]) => readTexts(documents, places);
  const role = ['controlplane', 'init'].includes(all('machine.type')[0] ?? '') ? 'controlplane' : 'worker';
  const accepted = all('machine.acceptedCAs.crt', 'cluster.acceptedCAs.crt', 'KubeAPIServerCAConfig:acceptedCAs');
  // A worker's document lists the issuing CA too.
  const expected = role === 'worker' && documents.some(({ kind }) => kind === 'KubeAPIServerCAConfig') ? 1 : 0;
  return {
    role,
    hostname: all(...hostnamePlaces)[0],
    clusterName: all('cluster.clusterName', 'KubeClusterConfig:clusterName')[0],
    endpoint: all('cluster.controlPlane.endpoint', 'KubeClusterConfig:endpoint')[0],
    apiPort: all('cluster.controlPlane.localAPIServerPort', 'KubeAPIServerConfig:apiPort')[0] ?? '6443',
    vips: all(...linkPlaces.vips),
    staticAddresses: all(...linkPlaces.addresses).map((one) => one.replace(/\/.*/, '')),
    nameservers: all('machine.network.nameservers', 'ResolverConfig:nameservers'),
    timeServers: all('machine.time.servers', 'TimeSyncConfig:ntp.servers'),
    dnsDomain: all(...clusterNetworkPlaces.dnsDomain)[0],
    podSubnets: all(...clusterNetworkPlaces.podSubnets),
    serviceSubnets: all(...clusterNetworkPlaces.serviceSubnets),
    installer: all('machine.install.image', 'UnattendedInstallConfig:installer.image')[0],
    images: imagesOf(documents),
    components: builtInComponentsOf(documents, { role }),
    hasAcceptedCas: accepted.length > expected,
    hasSideroLink:
      all('SideroLinkConfig:apiUrl').length > 0 ||
      all('machine.install.extraKernelArgs').some((one) => one.startsWith('siderolink.api=')),
  };
}
