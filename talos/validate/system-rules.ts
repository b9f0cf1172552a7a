import { isIPv4 } from 'node:net';
import { checkAnnotations, checkLabels, checkTaints } from './check-node-metadata.ts';
import { atMostOne, between, isSet, pathsOf, type Rule, type RulesByKind, required, valid } from './document-rules.ts';
import { isSubnet } from './network-text.ts';

/** Kubelet settings that Talos does not let a config override (pkg/machinery/kubelet). */
const protectedFields =
  /^(apiVersion|kind|authentication|authorization|cgroupRoot|kubeletCgroups|systemCgroups|port|protectKernelDefaults|resolvConf|rotateCertificates|staticPodPath|seccompDefault)$/;

export const kubeletConfig =
  (section: string): Rule =>
  (document) => {
    for (const { key, path } of document.below(section))
      if (protectedFields.test(key)) document.refuse(path, 'is managed by Talos and cannot be overridden');
  };

const managedEtcFiles =
  /^(resolv\.conf|hosts|machine-id|extensions\.yaml|localtime|os-release|xattr\.conf)$|^(apparmor(\.d)?|ca-certificates|cni|cri|iscsi|kubernetes|lvm|nvme|pki|selinux|ssl)\//;

const environment: Rule = (document) => {
  for (const { key, path } of document.below('variables'))
    if (!/^[A-Za-z_]\w*$/.test(key)) document.refuse(path, 'is not a valid variable name');
};

const extensionService: Rule = (document) => {
  if (!isSet(document, 'configFiles') && !isSet(document, 'environment'))
    document.refuse('', 'requires configFiles or environment');
};

const authorizer: Rule = (document) => {
  if (document.text('type') === 'Webhook') required('webhook')(document);
};

const nodeMetadata: Rule = (document) => {
  checkLabels(document, 'labels');
  checkAnnotations(document, 'annotations');
  checkTaints(document, 'taints');
};

/** IPv4 sizes are checked against the number of machines, elsewhere. */
const clusterNetwork: Rule = (document) => {
  const [pods = [], services = []] = ['podSubnets', 'serviceSubnets'].map((key) => {
    const subnets = pathsOf(document, `${key}[]`).map((path) => document.text(path).split('/'));
    const families = subnets.map(([address = '']) => isIPv4(address));
    if (new Set(families).size < families.length) document.refuse(key, 'may have one IPv4 and one IPv6 subnet');
    return subnets;
  });
  if (pods.length !== services.length) document.refuse('serviceSubnets', 'must have as many subnets as podSubnets');
  const lengthOf = (subnets: string[][]) => Number(subnets.find(([address = '']) => !isIPv4(address))?.[1]);
  const mask = Number(document.text('nodeCIDRMaskSizeIPv6') || 64);
  if (lengthOf(pods) > mask || lengthOf(pods) < mask - 16)
    document.refuse('podSubnets', `must have an IPv6 subnet from /${mask - 16} to /${mask}`);
  if (lengthOf(services) > 124 || lengthOf(services) < 108)
    document.refuse('serviceSubnets', 'must have an IPv6 subnet from /108 to /124');
};

const component: Rule = (document) => {
  if (!document.isFalse('enabled')) required('image')(document);
};

const imageVerification: Rule = (document) => {
  for (const at of pathsOf(document, 'rules[]')) {
    const [keyless, publicKey] = [`${at}.keyless`, `${at}.publicKey`];
    const choices = [
      document.isTrue(`${at}.skip`),
      document.isTrue(`${at}.deny`),
      document.has(keyless),
      document.has(publicKey),
    ];
    if (choices.filter(Boolean).length !== 1)
      document.refuse(at, 'must have exactly one of skip, deny, keyless and publicKey');
    if (document.has(publicKey)) required(`${publicKey}.certificate`)(document);
    if (document.has(keyless))
      required(
        `${keyless}.issuer`,
        ...(isSet(document, `${keyless}.subjectRegex`) ? [] : [`${keyless}.subject`]),
      )(document);
  }
};

const clientIdentity: Rule = (document) => {
  for (const path of document.has('clientIdentity') ? ['clientIdentity.cert', 'clientIdentity.key'] : [])
    if (!document.text(path).includes('-----BEGIN ')) document.refuse(path, 'must be in PEM format');
};

const httpUrl = (pattern: string): Rule => valid(pattern, /^https?:\/\//, 'must start with https:// or http://');

export const systemRules: RulesByKind = {
  KernelModuleConfig: [required('name')],
  EnvironmentConfig: [environment],
  EtcFileConfig: [
    required('name'),
    valid('name', (name) => !/^[./]|\/\.\.(\/|$)/.test(name), 'must be a path relative to /etc'),
    valid('name', (name) => !managedEtcFiles.test(name), 'is managed by Talos'),
  ],
  EventSinkConfig: [required('endpoint'), valid('endpoint', /^(\[.*\]|[^:]*):[^:]*$/, 'must be a host and a port')],
  KmsgLogConfig: [
    required('name', 'url'),
    valid('url', /^(tcp|udp):\/\/[^/]+:\d+\/?(\?.*)?$/, 'must be tcp://HOST:PORT or udp://HOST:PORT'),
  ],
  SideroLinkConfig: [
    required('apiUrl'),
    valid('apiUrl', /^(https|grpc):\/\/[^/?]*\/?(\?.*)?$/, 'must be an https:// or grpc:// URL without a path'),
  ],
  WatchdogTimerConfig: [
    required('device'),
    valid('timeout', (text) => !/^(-.*|[1-9](\.\d+)?s|\d{1,4}ms)$/.test(text), 'must be at least 10s'),
  ],
  ExtensionServiceConfig: [required('name', 'configFiles[].mountPath', 'configFiles[].content'), extensionService],
  RegistryMirrorConfig: [required('name', 'endpoints[].url'), httpUrl('endpoints[].url')],
  RegistryAuthConfig: [
    required('name'),
    atMostOne('auth', 'username', 'identityToken'),
    atMostOne('auth', 'password', 'identityToken'),
  ],
  RegistryTLSConfig: [
    required('name'),
    clientIdentity,
    valid('ca', /-----BEGIN CERTIFICATE-----/, 'must be a PEM certificate'),
  ],
  ImageVerificationConfig: [required('rules[].image'), imageVerification],
  CRICustomizationConfig: [required('name'), valid('name', (name) => name !== 'customization', 'is reserved')],
  DiscoveryServiceConfig: [
    required('name', 'endpoint'),
    valid('endpoint', /^(https?|grpc):\/\/[^/]/, 'must be an https://, http:// or grpc:// URL'),
  ],
  KubeNodeConfig: [nodeMetadata, valid('nodeIP.validSubnets[]', isSubnet, 'must be a subnet or an address')],
  KubeletConfig: [required('image'), kubeletConfig('config')],
  KubeNetworkConfig: [required('podSubnets', 'serviceSubnets'), clusterNetwork],
  KubePrismConfig: [required('port'), between('port', 1, 65_535)],
  KubeAPIServerConfig: [component],
  KubeControllerManagerConfig: [component],
  KubeSchedulerConfig: [component],
  KubeProxyConfig: [component, valid('mode', /^(iptables|ipvs|nftables)$/, 'must be iptables, ipvs or nftables')],
  KubeFlannelCNIConfig: [required('backendType')],
  KubeAdmissionControlConfig: [required('name')],
  KubeAuthorizerConfig: [
    required('name', 'type'),
    valid('type', /^(Node|RBAC|Webhook)$/, 'must be Node, RBAC or Webhook'),
    authorizer,
  ],
  KubeInlineManifestConfig: [required('name')],
  KubeExternalManifestConfig: [required('name', 'url'), httpUrl('url')],
  KubeStaticPodConfig: [required('name', 'pod')],
  KubeTalosAPIAccessConfig: [
    valid(
      'allowedRoles[]',
      /^os:(admin|operator|reader|etcd:backup|impersonator|image:verifier|meta:writer)$/,
      'is not a Talos role',
    ),
  ],
};
