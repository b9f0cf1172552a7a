import { apiEndpoint } from '../../../core/rack-spec/rack-network.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { isContractAtLeast, type TalosContract } from '../../document/talos-contract.ts';
import { configDocument, type PlainDocument } from '../../document-builder/config-document.ts';
import type { CertificateAndKey } from '../../keys/certificates/certificate.ts';
import type { TalosSecrets } from '../../keys/secrets/talos-secrets.ts';
import type { MachineConfigRequest } from '../machine-config-request.ts';
import { apiServerSans, clusterSubnets, kubeletSubnets, runsKubeProxy } from './cluster-config.ts';
import {
  auditPolicy,
  authentication,
  excludeFromLoadBalancers,
  kubePrismPort,
  podSecurity,
} from './kubernetes-defaults.ts';
import { kubernetesImages } from './kubernetes-images.ts';
import { failureDomainLabels } from './node-labels.ts';

/** Builds the Kubernetes documents in the order that Talos 1.14 writes them. They hold plain PEM, not base64. */
export function kubernetesDocuments(contract: TalosContract, request: MachineConfigRequest): PlainDocument[] {
  const { spec, machine, secrets } = request;
  const { cluster, kubernetes, name } = spec;
  const isControlPlane = machine.role === 'controlplane';
  return [
    configDocument(contract, 'KubeClusterConfig', { clusterName: name, endpoint: apiEndpoint(spec) }),
    configDocument(contract, 'KubeNodeConfig', {
      nodeIP: { validSubnets: kubeletSubnets(spec, machine) },
      ...nodeLabelsAndTaints(request),
    }),
    configDocument(contract, 'KubeletConfig', {
      image: kubernetesImages(kubernetes.version).kubelet,
      config: {},
      defaultRuntimeSeccompProfileEnabled: true,
    }),
    configDocument(contract, 'KubeNetworkConfig', {
      dnsDomain: cluster.dnsDomain,
      ...clusterSubnets(spec),
    }),
    configDocument(
      contract,
      'KubeAPIServerCAConfig',
      isControlPlane ? { issuingCA: issuing(secrets.kubernetesCa) } : { acceptedCAs: [secrets.kubernetesCa.crt] },
    ),
    configDocument(contract, 'KubePrismConfig', {
      port: kubePrismPort,
      ...(isContractAtLeast(contract, 'v1.15') ? { readinessCheck: true } : {}),
    }),
    ...(isControlPlane ? controlPlaneDocuments(contract, spec, secrets) : []),
  ];
}

function nodeLabelsAndTaints({ spec, machine }: MachineConfigRequest) {
  const role = 'node-role.kubernetes.io/control-plane';
  const isControlPlane = machine.role === 'controlplane';
  const isDedicated = isControlPlane && !spec.cluster.scheduleOnControlPlanes;
  const labels = {
    ...(isControlPlane ? { [role]: '' } : {}),
    ...(isDedicated ? excludeFromLoadBalancers : {}),
    ...failureDomainLabels(machine),
  };
  return {
    ...(Object.keys(labels).length === 0 ? {} : { labels }),
    ...(isDedicated ? { taints: { [role]: 'NoSchedule' } } : {}),
  };
}

function controlPlaneDocuments(contract: TalosContract, spec: RackSpec, secrets: TalosSecrets): PlainDocument[] {
  const images = kubernetesImages(spec.kubernetes.version);
  const hasPodNetwork = spec.cluster.cni !== 'none';
  return [
    configDocument(contract, 'KubeAggregatorCAConfig', { issuingCA: issuing(secrets.aggregatorCa) }),
    configDocument(contract, 'KubeAdmissionControlConfig', { name: 'PodSecurity', configuration: podSecurity }),
    configDocument(contract, 'KubeAuditPolicyConfig', { configuration: auditPolicy }),
    configDocument(contract, 'KubeAuthenticationConfig', { configuration: authentication }),
    configDocument(contract, 'KubeAuthorizerConfig', { name: 'node', type: 'Node' }),
    configDocument(contract, 'KubeAuthorizerConfig', { name: 'rbac', type: 'RBAC' }),
    configDocument(contract, 'KubeEtcdEncryptionConfig', { config: encryptionAtRest(secrets) }),
    configDocument(contract, 'KubeServiceAccountConfig', {
      issuer: { privateKey: secrets.serviceAccountKey, issuerURL: apiEndpoint(spec) },
    }),
    configDocument(contract, 'KubeAPIServerConfig', { image: images.apiServer, certExtraSANs: apiServerSans(spec) }),
    configDocument(contract, 'KubeControllerManagerConfig', { image: images.controllerManager }),
    configDocument(contract, 'KubeSchedulerConfig', { image: images.scheduler, config: {} }),
    configDocument(contract, 'KubeProxyConfig', {
      ...(runsKubeProxy(spec) ? {} : { enabled: false }),
      image: images.proxy,
      config: {},
    }),
    ...(hasPodNetwork
      ? [configDocument(contract, 'KubeFlannelCNIConfig', { backendType: 'vxlan', backendPort: 4789 })]
      : []),
    configDocument(contract, 'KubeCoreDNSConfig', { enabled: true }),
  ];
}

/**
 * Uses the key names `key2` and `key1`, as Talos did before 1.14, so Secrets stay readable across versions. A cluster
 * old enough to use AES-CBC may also hold unencrypted Secrets, hence the `identity` provider.
 */
export const encryptionAtRest = ({ secretboxEncryptionSecret, aescbcEncryptionSecret }: TalosSecrets) => ({
  resources: [
    {
      providers:
        aescbcEncryptionSecret === undefined
          ? [{ secretbox: { keys: [{ name: 'key2', secret: secretboxEncryptionSecret }] } }]
          : [{ aescbc: { keys: [{ name: 'key1', secret: aescbcEncryptionSecret }] } }, { identity: {} }],
      resources: ['secrets'],
    },
  ],
});

const issuing = ({ crt, key }: CertificateAndKey) => ({ cert: crt, key });
