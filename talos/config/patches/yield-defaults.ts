import { isMap, isSeq, Pair, YAMLMap } from 'yaml';
import { timeServersOf } from '../../../core/rack-spec/air-gap.ts';
import { type ConfigDocument, nodeAt, pairOf, textOf } from '../../document/config-document.ts';
import { isContractAtLeast, type TalosContract } from '../../document/talos-contract.ts';
import { buildDocument, buildNode } from '../../document-builder/build-document.ts';
import type { ConfigPatch } from '../../patch/apply-patches.ts';
import { parsePatch } from '../../patch/parse-patch.ts';
import { kubernetesImages } from '../documents/kubernetes-images.ts';
import { airGapBootTimeout } from '../documents/network-documents.ts';
import type { MachineConfigRequest } from '../machine-config-request.ts';

interface Patched {
  documents: readonly ConfigDocument[];
  readonly main: YAMLMap;
  readonly request: MachineConfigRequest;
  readonly form: TalosContract;
  /** Whether any patch has this document, or this path in it. */
  readonly isPatched: (kind: string, ...path: string[]) => boolean;
}

/**
 * Adapts the values that Rackwright generates and `talosctl gen config` does not, where a patch would otherwise conflict
 * with them. Each rule applies only to a config that would be invalid or wrong without it. Edits the documents.
 */
export function yieldDefaults(
  documents: readonly ConfigDocument[],
  patches: readonly ConfigPatch[],
  request: MachineConfigRequest,
  form: TalosContract,
): readonly ConfigDocument[] {
  const main = documents.find(({ kind }) => kind === '')?.root;
  if (main === undefined) return documents;
  const isPatched = (kind: string, ...path: string[]) =>
    patches.some(({ text }) => {
      const parsed = parsePatch(text);
      if ('operations' in parsed) return kind === '' && text.includes(`/${path.join('/')}`);
      return parsed.documents.some((one) => one.kind === kind && nodeAt(one.root, ...path));
    });
  const patched: Patched = { documents, main, request, form, isPatched };
  for (const rule of [etcdSubnet, timeSync, resolver, hostname, discovery, stockDocuments, proxyImage]) rule(patched);
  return patched.documents;
}

function etcdSubnet({ main, isPatched }: Patched): void {
  const etcd = nodeAt(main, 'cluster', 'etcd');
  if (!isMap(etcd) || !hasItems(nodeAt(etcd, 'advertisedSubnets')) || isPatched('', 'cluster', 'etcd', 'subnet'))
    return;
  etcd.items = etcd.items.filter(({ key }) => textOf(key) !== 'subnet');
}

/** Moves the time settings to `machine.time` if a patch uses that section. */
function timeSync(patched: Patched): void {
  const { main, request } = patched;
  const at = (key: string) => nodeAt(main, 'machine', 'time', key);
  const isUsed = hasItems(at('servers')) || isTrue(at('disabled')) || at('bootTimeout') !== undefined;
  if (!isUsed || !dropGenerated(patched, 'TimeSyncConfig')) return;
  const timeServers = timeServersOf(request.spec);
  if (request.spec.airGap !== undefined) setDefault(main, ['machine', 'time', 'bootTimeout'], airGapBootTimeout);
  if (timeServers.length > 0) setDefault(main, ['machine', 'time', 'servers'], timeServers);
}

/** Moves the resolver settings to the main document if a patch has its own there. */
function resolver(patched: Patched): void {
  const { main, request, form } = patched;
  const at = (key: string) => nodeAt(main, 'machine', 'network', key);
  const isUsed = hasItems(at('nameservers')) || hasItems(at('searchDomains')) || isTrue(at('disableSearchDomain'));
  if (!isUsed || !dropGenerated(patched, 'ResolverConfig')) return;
  const { nameservers } = request.spec.network;
  if (nameservers.length > 0) setDefault(main, ['machine', 'network', 'nameservers'], nameservers);
  if (!isContractAtLeast(form, 'v1.14')) return;
  for (const key of ['enabled', 'forwardKubeDNSToHost'])
    setDefault(main, ['machine', 'features', 'hostDNS', key], true);
}

/** Drops a legacy hostname that only repeats the hostname document. */
function hostname({ main, documents }: Patched): void {
  const network = nodeAt(main, 'machine', 'network');
  const document = documents.find(({ kind }) => kind === 'HostnameConfig')?.root;
  if (!isMap(network) || document === undefined) return;
  if (textOf(nodeAt(network, 'hostname')) === textOf(nodeAt(document, 'hostname')))
    network.items = network.items.filter(({ key }) => textOf(key) !== 'hostname');
}

/** KubeSpan needs the discovery service, which talosctl enables by default. */
function discovery(patched: Patched): void {
  const { main, documents, form, isPatched } = patched;
  const document = documents.find(({ kind }) => kind === 'KubeSpanConfig')?.root;
  const enabled = document ? nodeAt(document, 'enabled') : nodeAt(main, 'machine', 'network', 'kubespan', 'enabled');
  if (!isTrue(enabled) || isPatched('', 'cluster', 'discovery', 'enabled') || isPatched('DiscoveryServiceConfig'))
    return;
  const section = nodeAt(main, 'cluster', 'discovery');
  if (isContractAtLeast(form, 'v1.14')) {
    const service = { kind: 'DiscoveryServiceConfig', name: 'default', endpoint: discoveryEndpoint };
    patched.documents = [...documents, buildDocument({ apiVersion: 'v1alpha1', ...service })];
  } else if (isMap(section) && !isTrue(nodeAt(section, 'enabled'))) {
    setDefault(section, ['registries', 'kubernetes', 'disabled'], true);
    const pair = pairOf(section, 'enabled');
    if (pair !== undefined) pair.value = buildNode(true);
  }
}

const discoveryEndpoint = 'https://discovery.talos.dev/';

/** Completes documents that a patch only edits, because talosctl generates them. */
function stockDocuments({ documents }: Patched): void {
  for (const { kind, name, root } of documents) {
    if (kind === 'DiscoveryServiceConfig' && name === 'default') setDefault(root, ['endpoint'], discoveryEndpoint);
    if (kind === 'KubeFlannelCNIConfig' && nodeAt(root, 'backendType') === undefined) {
      setDefault(root, ['backendType'], 'vxlan');
      setDefault(root, ['backendPort'], 4789);
    }
  }
}

/** Without an image, Talos would run the kube-proxy of its own default Kubernetes version. */
function proxyImage({ main, request, form }: Patched): void {
  if (isContractAtLeast(form, 'v1.14') || request.machine.role !== 'controlplane') return;
  if (isTrue(nodeAt(main, 'cluster', 'proxy', 'disabled'))) return;
  setDefault(main, ['cluster', 'proxy', 'image'], kubernetesImages(request.spec.kubernetes.version).proxy);
}

/** Removes a generated document, unless a patch has edited it. Returns whether it did. */
function dropGenerated(patched: Patched, kind: string): boolean {
  if (!patched.documents.some((one) => one.kind === kind) || patched.isPatched(kind)) return false;
  patched.documents = patched.documents.filter((one) => one.kind !== kind);
  return true;
}

function setDefault(map: YAMLMap, [key = '', ...rest]: readonly string[], value: unknown): void {
  let node = nodeAt(map, key);
  if (node === undefined || (isSeq(node) && node.items.length === 0)) {
    node = rest.length === 0 ? buildNode(value) : new YAMLMap();
    map.items = [...map.items.filter((pair) => textOf(pair.key) !== key), new Pair(buildNode(key), node)];
  }
  if (rest.length > 0 && isMap(node)) setDefault(node, rest, value);
}

const hasItems = (node: unknown): boolean => isSeq(node) && node.items.length > 0;
const isTrue = (node: unknown): boolean => /^(true|y|yes|on)$/i.test(textOf(node));
