import { talosOf } from '../../../core/rack-spec/talos-of.ts';
import { installDiskPath, installDiskSelector } from '../../document/install-disk-selector.ts';
import { isContractAtLeast, type TalosContract } from '../../document/talos-contract.ts';
import type { PlainDocument } from '../../document-builder/config-document.ts';
import { encodePem } from '../../keys/certificates/pem-base64.ts';
import { installerImage } from '../installer-image.ts';
import type { MachineConfigRequest } from '../machine-config-request.ts';
import { clusterConfig, controlPlaneClusterConfig, etcdConfig, kubeletSubnets } from './cluster-config.ts';
import { diskEncryption } from './disk-encryption.ts';
import { proxySection } from './egress-settings.ts';
import { excludeFromLoadBalancers, kubePrismPort } from './kubernetes-defaults.ts';
import { kubernetesImages } from './kubernetes-images.ts';
import { networkSections } from './network-documents.ts';
import { failureDomainLabels } from './node-labels.ts';
import { mirrorSections } from './registry-mirrors.ts';
import { registryPod } from './registry-pod.ts';
import { mirrorNeedsLayout } from './system-array.ts';

/** Builds the main (v1alpha1) document. It is the whole config in Talos 1.11, and only the cluster identity in 1.14. */
export function mainDocument(contract: TalosContract, request: MachineConfigRequest): PlainDocument {
  const { spec, machine, secrets } = request;
  const isControlPlane = machine.role === 'controlplane';
  const identity = {
    type: machine.role,
    token: secrets.trustdToken,
    // A worker gets its certificate from a control plane and must not hold the CA key.
    ca: { crt: encodePem(secrets.osCa.crt), key: isControlPlane ? encodePem(secrets.osCa.key) : '' },
    certSANs: [machine.address],
    ...diskEncryption(machine),
  };
  const head = { version: 'v1alpha1', debug: false, persist: true };
  if (isContractAtLeast(contract, 'v1.14')) {
    return {
      ...head,
      machine: { ...identity, features: { diskQuotaSupport: true } },
      cluster: { token: secrets.bootstrapToken, ...(isControlPlane ? { etcd: etcdConfig(request) } : {}) },
    };
  }
  return {
    ...head,
    machine: { ...identity, ...machineSections(contract, request) },
    cluster: isControlPlane ? controlPlaneClusterConfig(contract, request) : clusterConfig(spec, secrets),
  };
}

/** The `machine` sections that became separate documents in Talos 1.14. */
function machineSections(contract: TalosContract, request: MachineConfigRequest) {
  const { spec, machine, installDisk } = request;
  if (installDisk.mirror !== undefined) throw mirrorNeedsLayout({ machine: machine.name });
  const diskPath = installDiskPath(installDisk);
  const hasDocuments = isContractAtLeast(contract, 'v1.12');
  const isDedicated = machine.role === 'controlplane' && !spec.cluster.scheduleOnControlPlanes;
  const labels = { ...(isDedicated ? excludeFromLoadBalancers : {}), ...failureDomainLabels(machine) };
  const pod = registryPod(request);
  return {
    kubelet: {
      image: kubernetesImages(spec.kubernetes.version).kubelet,
      defaultRuntimeSeccompProfileEnabled: true,
      disableManifestsDirectory: true,
      nodeIP: { validSubnets: kubeletSubnets(spec, machine) },
    },
    ...(pod === undefined ? {} : { pods: [pod] }),
    ...(hasDocuments ? {} : { ...networkSections(request), ...mirrorSections(spec) }),
    ...proxySection(spec),
    install: {
      ...(diskPath === undefined
        ? { diskSelector: installDiskSelector(installDisk, machine.name) }
        : { disk: diskPath }),
      image: installerImage(talosOf(spec, machine)),
      wipe: false,
      ...(hasDocuments ? { grubUseUKICmdline: true } : {}),
    },
    features: {
      ...(hasDocuments ? {} : { rbac: true, stableHostname: true, apidCheckExtKeyUsage: true }),
      diskQuotaSupport: true,
      kubePrism: { enabled: true, port: kubePrismPort },
      hostDNS: { enabled: true, forwardKubeDNSToHost: true },
    },
    ...(Object.keys(labels).length === 0 ? {} : { nodeLabels: labels }),
  };
}
