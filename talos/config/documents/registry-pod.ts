import { defaultRegistryImage, keepsOwnTime, registryPortOf, registryUrlsOf } from '../../../core/rack-spec/air-gap.ts';
import { registryPublicKeyOf } from '../../keys/secrets/registry-key.ts';
import type { MachineConfigRequest } from '../machine-config-request.ts';

export const registryPodName = 'rackwright-registry';
const data = '/var/lib/rackwright/registry';

/**
 * The static pod that keeps the images and charts of an air-gapped rack; `undefined` for a machine that has none. It
 * uses the host's network and disk, so it runs without the API server, a CNI, DNS or volumes.
 */
export function registryPod({ spec, machine, secrets }: MachineConfigRequest): Record<string, unknown> | undefined {
  if (spec.airGap === undefined || machine.role !== 'controlplane') return undefined;
  const servesTime = keepsOwnTime(spec);
  const container = {
    name: 'registry',
    image: spec.airGap.registryImage ?? defaultRegistryImage,
    imagePullPolicy: 'IfNotPresent',
    args: [
      'bundle',
      'host',
      `--data=${data}`,
      `--port=${registryPortOf(spec)}`,
      `--signer=${registryPublicKeyOf(secrets)}`,
      ...registryUrlsOf(spec, machine)
        .slice(1)
        .map((url) => `--peer=${url}`),
      ...(servesTime ? ['--sntp'] : []),
    ],
    resources: { requests: { cpu: '10m', memory: '128Mi' } },
    securityContext: {
      allowPrivilegeEscalation: false,
      readOnlyRootFilesystem: true,
      capabilities: { drop: ['ALL'], ...(servesTime && { add: ['NET_BIND_SERVICE'] }) },
    },
    volumeMounts: [{ name: 'data', mountPath: data }],
  };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: registryPodName, namespace: 'kube-system', labels: { 'k8s-app': registryPodName } },
    spec: {
      hostNetwork: true,
      priorityClassName: 'system-node-critical',
      priority: 2_000_001_000,
      containers: [container],
      // Without a type: the kubelet has its own view of /var, and containerd creates the directory on the host.
      volumes: [{ name: 'data', hostPath: { path: data } }],
    },
  };
}
