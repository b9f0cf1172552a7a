import { isContractAtLeast } from '../document/talos-contract.ts';
import { checkCluster } from './check-cluster.ts';
import { checkAnnotations, checkLabels, checkTaints } from './check-node-metadata.ts';
import { checkKernelArguments } from './check-overlaps.ts';
import type { ConfigReader } from './config-reader.ts';
import { required, valid } from './document-rules.ts';
import { checkLegacyInterfaces } from './network-rules.ts';
import { isSubnet } from './network-text.ts';
import { checkEncryption } from './storage-rules.ts';
import { kubeletConfig } from './system-rules.ts';

/** Applies the Talos validation rules for the main document (types/v1alpha1, metal mode). */
export function checkMainDocument(main: ConfigReader, options: { readonly needsInstall: boolean }): void {
  if (!main.has('machine')) {
    main.refuse('machine', 'is required');
    return;
  }
  const role = roleOf(main.text('machine.type'));
  if (role === undefined) main.refuse('machine.type', 'must be controlplane or worker');
  checkCluster(main, role);
  if (options.needsInstall) checkInstall(main);
  checkCa(main, role);
  checkFeatures(main, role);
  if (role === 'worker') checkNoVip(main);
  checkKubespan(main);
  checkKubelet(main);
  kubeletConfig('machine.kubelet.extraConfig')(main);
  checkLegacyInterfaces(main);
  for (const volume of ['state', 'ephemeral']) checkEncryption(main, `machine.systemDiskEncryption.${volume}`);
  valid('machine.logging.destinations[].endpoint', /^(tcp|udp):\/\/[^/]/, 'must be a tcp:// or udp:// URL')(main);
  valid('machine.logging.destinations[].format', /^json_lines$/, 'must be json_lines')(main);
  required('machine.logging.destinations[].endpoint', 'machine.logging.destinations[].format')(main);
  checkLabels(main, 'machine.nodeLabels');
  checkAnnotations(main, 'machine.nodeAnnotations');
  checkTaints(main, 'machine.nodeTaints');
  if (main.isFalse('persist')) main.refuse('persist', 'must not be false');
}

/** Maps `machine.type`, including its legacy names, to a role. Returns `undefined` for an invalid type. */
export function roleOf(type: string): 'controlplane' | 'worker' | undefined {
  if (['controlplane', 'init'].includes(type)) return 'controlplane';
  return ['worker', 'join', ''].includes(type) ? 'worker' : undefined;
}

function checkInstall(main: ConfigReader): void {
  if (!main.has('machine.install')) {
    if (!isContractAtLeast(main.minor, 'v1.14')) main.refuse('machine.install', 'is required');
    return;
  }
  const hasSelector = main.below('machine.install.diskSelector').some(({ path }) => main.text(path) !== '');
  if (main.text('machine.install.disk') === '' && !hasSelector) {
    main.refuse('machine.install', 'requires disk or diskSelector');
  }
  if (main.has('machine.install.diskSelector.name'))
    main.refuse('machine.install.diskSelector.name', 'is not supported');
  checkKernelArguments(main);
}

function checkCa(main: ConfigReader, role: 'controlplane' | 'worker' | undefined): void {
  const hasAccepted = main.below('machine.acceptedCAs').length > 0;
  if (!main.has('machine.ca') && !hasAccepted) main.refuse('machine.ca', 'is required unless acceptedCAs is set');
  if (role === 'controlplane') {
    if (!main.has('machine.ca')) main.refuse('machine.ca', 'is required on a control plane');
    else if (main.text('machine.ca.key') === '') main.refuse('machine.ca.key', 'is required on a control plane');
  }
  if (role === 'worker' && main.has('machine.ca')) {
    if (main.text('machine.ca.key') !== '') main.refuse('machine.ca.key', 'is not allowed on a worker');
    if (main.text('machine.ca.crt') === '' && !hasAccepted)
      main.refuse('machine.ca.crt', 'is required unless acceptedCAs is set');
  }
}

const roles = ['admin', 'operator', 'reader', 'etcd:backup', 'impersonator'];
/** Roles added in Talos 1.13. */
const newRoles = ['image:verifier', 'meta:writer'];

function checkFeatures(main: ConfigReader, role: 'controlplane' | 'worker' | undefined): void {
  const dns = 'machine.features.hostDNS';
  const needsHostDns = isContractAtLeast(main.minor, 'v1.13') && main.isTrue(`${dns}.forwardKubeDNSToHost`);
  if (needsHostDns && !main.isTrue(`${dns}.enabled`))
    main.refuse(`${dns}.forwardKubeDNSToHost`, 'requires hostDNS.enabled');
  const access = 'machine.features.kubernetesTalosAPIAccess';
  if (main.isTrue(`${access}.enabled`)) {
    if (role !== 'controlplane') main.refuse(access, 'is allowed only on control planes');
    if (!isContractAtLeast(main.minor, 'v1.12') && !main.isTrue('machine.features.rbac'))
      main.refuse(access, 'requires features.rbac');
    const known = [...roles, ...(isContractAtLeast(main.minor, 'v1.13') ? newRoles : [])].map((name) => `os:${name}`);
    for (const { path } of main.below(`${access}.allowedRoles`)) {
      if (!known.includes(main.text(path))) main.refuse(path, `is not a valid role; allowed: ${known.join(', ')}`);
    }
  }
  const sortKey = 'machine.features.nodeAddressSortAlgorithm';
  if (main.text(sortKey) !== '' && !['v1', 'v2'].includes(main.text(sortKey))) main.refuse(sortKey, 'must be v1 or v2');
}

function checkNoVip(main: ConfigReader): void {
  for (const device of main.below('machine.network.interfaces')) {
    const vlans = main.below(`${device.path}.vlans`);
    for (const { path } of [device, ...vlans]) {
      if (main.has(`${path}.vip`)) main.refuse(`${path}.vip`, 'is not allowed on a worker');
    }
  }
}

const minMtu = 1280;

function checkKubespan(main: ConfigReader): void {
  const kubespan = 'machine.network.kubespan';
  if (!main.isTrue(`${kubespan}.enabled`)) return;
  if (main.has(`${kubespan}.mtu`) && Number(main.text(`${kubespan}.mtu`)) < minMtu) {
    main.refuse(`${kubespan}.mtu`, `must be at least ${minMtu}`);
  }
  if (isContractAtLeast(main.minor, 'v1.14')) return;
  if (!main.isTrue('cluster.discovery.enabled')) main.refuse('cluster.discovery', 'must be enabled for KubeSpan');
  for (const key of ['id', 'secret']) {
    if (main.text(`cluster.${key}`) === '') main.refuse(`cluster.${key}`, 'is required for KubeSpan');
  }
}

function checkKubelet(main: ConfigReader): void {
  for (const { path } of main.below('machine.kubelet.nodeIP.validSubnets')) {
    if (!isSubnet(main.text(path)))
      main.refuse(path, 'must be a subnet or an address, optionally prefixed with ! to exclude it');
  }
}
