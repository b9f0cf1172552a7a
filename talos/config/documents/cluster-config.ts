import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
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
  controlPlane: { endpoint: clusterEndpoint(spec) },
  clusterName: spec.name,
  network: {
    cni: { name: spec.cluster.cni },
    dnsDomain: spec.cluster.dnsDomain,
    podSubnets: [spec.cluster.podSubnet],
    serviceSubnets: [spec.cluster.serviceSubnet],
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
    // An externally installed CNI also replaces kube-proxy.
    proxy: cluster.cni === 'none' ? { disabled: true } : { image: images.proxy },
    scheduler: { image: images.scheduler },
    etcd: etcdConfig(request),
    allowSchedulingOnControlPlanes: cluster.scheduleOnControlPlanes,
  };
}

export const etcdConfig = ({ spec, machine, secrets }: MachineConfigRequest) => ({
  ca: encodePair(secrets.etcdCa),
  subnet: etcdSubnet(spec, machine),
});

export const clusterEndpoint = ({ network }: RackSpec): string => `https://${network.vip}:6443`;

/** SANs of the API server certificate. 127.0.0.1 is for KubePrism, each node's load balancer for the API servers. */
export const apiServerSans = ({ network, machines }: RackSpec): string[] => [
  network.vip,
  ...machines.filter(({ role }) => role === 'controlplane').map(({ address }) => address),
  '127.0.0.1',
];

/** The subnets from which kubelets choose their node IP. */
export const kubeletSubnets = (spec: RackSpec): string[] => withoutVip(spec, spec.cluster.kubeletSubnets);

/** Excludes the VIP, which moves between machines. */
const withoutVip = ({ network }: RackSpec, subnets: readonly string[] = [network.subnet]): string[] => [
  ...subnets,
  `!${network.vip}/32`,
];

/** Exactly one of the two secrets is set. */
const encryptionSecret = ({ secretboxEncryptionSecret, aescbcEncryptionSecret }: TalosSecrets) => ({
  ...(secretboxEncryptionSecret === undefined ? {} : { secretboxEncryptionSecret }),
  ...(aescbcEncryptionSecret === undefined ? {} : { aescbcEncryptionSecret }),
});
