import { apiEndpoint, subnetOf } from '../../../core/rack-spec/rack-network.ts';
import type { MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { isContractAtLeast, type TalosContract } from '../../document/talos-contract.ts';
import { encodePair, encodePem } from '../../keys/certificates/pem-base64.ts';
import type { TalosSecrets } from '../../keys/secrets/talos-secrets.ts';
import type { MachineConfigRequest } from '../machine-config-request.ts';
import { etcdSubnet } from './etcd-subnet.ts';
import { auditPolicy, podSecurity } from './kubernetes-defaults.ts';
import { kubernetesImages } from './kubernetes-images.ts';

/**
 * The `cluster` section of any machine, up to Talos 1.13. `controlPlaneClusterConfig` adds the control plane fields.
 */
export const clusterConfig = (spec: RackSpec, secrets: TalosSecrets) => ({
  id: secrets.clusterId,
  secret: secrets.clusterSecret,
  controlPlane: { endpoint: apiEndpoint(spec) },
  clusterName: spec.name,
  network: {
    cni: { name: spec.cluster.cni },
    dnsDomain: spec.cluster.dnsDomain,
    ...clusterSubnets(spec),
  },
  token: secrets.bootstrapToken,
  ca: { crt: encodePem(secrets.kubernetesCa.crt), key: '' },
  // The default discovery service needs internet access, and the rack file already lists the members.
  discovery: { enabled: false },
});

/** The `cluster` section of a control plane, up to Talos 1.13: adds the CA keys and the Kubernetes components. */
export function controlPlaneClusterConfig(contract: TalosContract, request: MachineConfigRequest) {
  const { spec, secrets } = request;
  const { cluster, kubernetes } = spec;
  const images = kubernetesImages(kubernetes.version);
  return {
    ...clusterConfig(spec, secrets),
    ...encryptionSecret(secrets),
    ca: encodePair(secrets.kubernetesCa),
    aggregatorCA: encodePair(secrets.aggregatorCa),
    serviceAccount: { key: encodePem(secrets.serviceAccountKey) },
    apiServer: {
      image: images.apiServer,
      certSANs: apiServerSans(spec),
      // Talos 1.12 and later omit it, because Kubernetes removed PodSecurityPolicy.
      ...(isContractAtLeast(contract, 'v1.12') ? {} : { disablePodSecurityPolicy: true }),
      admissionControl: [{ name: 'PodSecurity', configuration: podSecurity }],
      auditPolicy,
    },
    controllerManager: { image: images.controllerManager },
    proxy: runsKubeProxy(spec) ? { image: images.proxy } : { disabled: true },
    scheduler: { image: images.scheduler },
    etcd: etcdConfig(request),
    allowSchedulingOnControlPlanes: cluster.scheduleOnControlPlanes,
  };
}

export const etcdConfig = ({ spec, machine, secrets }: MachineConfigRequest) => ({
  ca: encodePair(secrets.etcdCa),
  subnet: etcdSubnet(spec, machine),
});

/** By default, an externally installed CNI is expected to replace kube-proxy. */
export const runsKubeProxy = ({ cluster }: RackSpec): boolean => cluster.kubeProxy ?? cluster.cni !== 'none';

/** IPv4 comes first, so it is the primary family of a dual-stack cluster. */
export const clusterSubnets = ({ cluster }: RackSpec) => ({
  podSubnets: [cluster.podSubnet, cluster.podSubnet6].filter((one) => one !== undefined),
  serviceSubnets: [cluster.serviceSubnet, cluster.serviceSubnet6].filter((one) => one !== undefined),
});

/** SANs of the API server certificate. 127.0.0.1 is for KubePrism, each node's load balancer for the API servers. */
export const apiServerSans = ({ network, machines }: RackSpec): string[] => [
  ...(network.vip === undefined ? [] : [network.vip]),
  ...(network.endpoint === undefined ? [] : [new URL(network.endpoint).hostname.replaceAll(/[[\]]/g, '')]),
  ...machines.filter(({ role }) => role === 'controlplane').map(({ address }) => address),
  '127.0.0.1',
];

/** The subnets from which a kubelet chooses its node IPs. The VIP is excluded, because it moves between machines. */
export const kubeletSubnets = (spec: RackSpec, { address, address6 }: MachineSpec): string[] => [
  ...(spec.cluster.kubeletSubnets ?? [subnetOf(spec, address).subnet]),
  ...(address6 === undefined || spec.cluster.podSubnet6 === undefined ? [] : [address6.replace(/\d+$/, '128')]),
  ...(spec.network.vip === undefined ? [] : [`!${spec.network.vip}/32`]),
];

/** Exactly one of the two secrets is set. */
const encryptionSecret = ({ secretboxEncryptionSecret, aescbcEncryptionSecret }: TalosSecrets) => ({
  ...(secretboxEncryptionSecret === undefined ? {} : { secretboxEncryptionSecret }),
  ...(aescbcEncryptionSecret === undefined ? {} : { aescbcEncryptionSecret }),
});
