import { z } from 'zod';
import { flag, integer, kind, passthrough, text, textMap, texts } from './document-kind.ts';

/** PEM. */
const issuingCA = z.strictObject({ cert: text, key: text });
/** One value, or a list for a repeatable argument. */
const extraArgs = z.record(z.string(), z.union([text, texts])).optional();
const component = {
  image: text,
  extraArgs,
  env: textMap.optional(),
  resources: passthrough.optional(),
};

/** Kubernetes and etcd kinds. Before 1.14 these are `cluster` and `machine.kubelet` in the main document. */
export const kubernetesKinds = {
  KubeClusterConfig: kind('v1.14', { clusterName: text, endpoint: text }),
  KubeNetworkConfig: kind('v1.14', {
    dnsDomain: text.optional(),
    podSubnets: texts,
    serviceSubnets: texts,
    nodeCIDRMaskSizeIPv4: integer.optional(),
    nodeCIDRMaskSizeIPv6: integer.optional(),
  }),
  KubeNodeConfig: kind('v1.14', {
    skipNodeRegistration: flag.optional(),
    registerWithFQDN: flag.optional(),
    nodeIP: z.strictObject({ validSubnets: texts.optional() }).optional(),
    labels: textMap.optional(),
    annotations: textMap.optional(),
    /** `value:Effect` or `Effect`. */
    taints: textMap.optional(),
  }),
  KubeletConfig: kind('v1.14', {
    image: text,
    config: passthrough.optional(),
    extraArgs,
    clusterDNS: texts.optional(),
    defaultRuntimeSeccompProfileEnabled: flag.optional(),
  }),
  KubePrismConfig: kind(
    'v1.14',
    { port: integer, tlsServerName: text.optional(), readinessCheck: flag.optional() },
    { readinessCheck: 'v1.15' },
  ),
  /** A worker has no issuing CA, only accepted ones. */
  KubeAPIServerCAConfig: kind('v1.14', { issuingCA: issuingCA.optional(), acceptedCAs: texts.optional() }),
  KubeAggregatorCAConfig: kind('v1.14', { issuingCA: issuingCA.optional(), acceptedCAs: texts.optional() }),
  KubeServiceAccountConfig: kind('v1.14', {
    issuer: z.strictObject({ privateKey: text, issuerURL: text }),
    accepted: z
      .strictObject({ publicKeys: texts.optional(), issuers: texts.optional(), audiences: texts.optional() })
      .optional(),
  }),
  KubeEtcdEncryptionConfig: kind('v1.14', { config: passthrough }),
  KubeAPIServerConfig: kind('v1.14', {
    ...component,
    apiPort: integer.optional(),
    certExtraSANs: texts.optional(),
    startupProbes: flag.optional(),
  }),
  KubeControllerManagerConfig: kind('v1.14', { ...component, enabled: flag.optional() }),
  KubeSchedulerConfig: kind('v1.14', { ...component, enabled: flag.optional(), config: passthrough.optional() }),
  KubeProxyConfig: kind('v1.14', {
    enabled: flag.optional(),
    image: text,
    mode: text.optional(),
    config: passthrough.optional(),
    extraArgs,
    resources: passthrough.optional(),
  }),
  KubeCoreDNSConfig: kind('v1.14', { enabled: flag.optional(), image: text.optional() }),
  KubeFlannelCNIConfig: kind('v1.14', {
    backendType: text.optional(),
    backendPort: integer.optional(),
    backendMTU: integer.optional(),
    backendExtraConfig: passthrough.optional(),
    resources: passthrough.optional(),
    extraArgs: texts.optional(),
    kubeNetworkPoliciesEnabled: flag.optional(),
  }),
  KubeAdmissionControlConfig: kind('v1.14', { name: text, configuration: passthrough }),
  KubeAuditPolicyConfig: kind('v1.14', { configuration: passthrough }),
  KubeAuthenticationConfig: kind('v1.14', { configuration: passthrough }),
  KubeAuthorizerConfig: kind('v1.14', {
    name: text,
    type: z.enum(['Node', 'RBAC', 'Webhook']),
    webhook: passthrough.optional(),
  }),
  KubeInlineManifestConfig: kind('v1.14', { name: text, manifest: text }),
  KubeExternalManifestConfig: kind('v1.14', { name: text, url: text, headers: textMap.optional() }),
  KubeStaticPodConfig: kind('v1.14', { name: text, pod: passthrough }),
  KubeCredentialProviderConfig: kind('v1.14', { configuration: passthrough }),
  EtcdCAConfig: kind('v1.15', { issuingCA: issuingCA.optional(), acceptedCAs: texts.optional() }),
  EtcdMemberConfig: kind('v1.15', {
    image: text.optional(),
    extraArgs,
    advertisedSubnets: texts.optional(),
    listenSubnets: texts.optional(),
  }),
  KubeTalosAPIAccessConfig: kind('v1.14', { allowedRoles: texts, allowedKubernetesNamespaces: texts }),
};
