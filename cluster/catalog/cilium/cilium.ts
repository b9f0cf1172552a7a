import type { Chart, Component } from '../component.ts';
import { memoryBounds } from '../memory-bounds.ts';
import { chainedConfig, chainedValues } from './kube-ovn-chaining.ts';

/** KubePrism, the API server load balancer on every Talos node. Services are not routed until Cilium runs. */
const kubePrism = { k8sServiceHost: 'localhost', k8sServicePort: 7445 };

export const ciliumChart: Chart = {
  repository: 'https://helm.cilium.io',
  name: 'cilium',
  version: '1.19.6',
  digest: '21c43cf53841f9ab0375047d95aa4c64051ea52bbd2c679416e6408f5f1c9179',
};

export const cilium: Component = {
  id: 'cilium',
  title: 'Cilium',
  purpose: 'CNI, kube-proxy replacement and network policies',
  license: 'Apache-2.0',
  kubernetes: { min: '1.32', max: '1.35' },
  chart: ciliumChart,
  // Talos admits privileged pods in kube-system, and the Cilium tools expect it there.
  namespace: { name: 'kube-system' },
  values: ({ replicas, has, isDualStack, usedSubnets }) => ({
    ...kubePrism,
    kubeProxyReplacement: true,
    // VM traffic bypasses the sockets of its pod. Without this, VMs cannot reach any Service, including DNS.
    // It is always set, because VMs keep running when KubeVirt is removed from the platform.
    socketLB: { hostNamespaceOnly: true },
    ...(isDualStack ? { ipv6: { enabled: true } } : {}),
    ipam: { mode: 'kubernetes' },
    // Talos already mounts the cgroup file system.
    cgroup: { autoMount: { enabled: false }, hostRoot: '/sys/fs/cgroup' },
    // The chart's defaults without SYS_MODULE: Talos does not let any pod load kernel modules.
    securityContext: {
      capabilities: {
        ciliumAgent: [
          'CHOWN',
          'KILL',
          'NET_ADMIN',
          'NET_RAW',
          'IPC_LOCK',
          'SYS_ADMIN',
          'SYS_RESOURCE',
          'DAC_OVERRIDE',
          'FOWNER',
          'SETGID',
          'SETUID',
        ],
        cleanCiliumState: ['NET_ADMIN', 'SYS_ADMIN', 'SYS_RESOURCE'],
      },
    },
    // Cilium reads its ConfigMap only at startup, so a changed setting must restart the pods.
    rollOutCiliumPods: true,
    resources: memoryBounds('256Mi', '4Gi'),
    initResources: memoryBounds('32Mi', '512Mi'),
    operator: {
      replicas: replicas(2),
      rollOutPods: true,
      resources: memoryBounds('64Mi', '1Gi'),
      ...(has('monitoring') ? { dashboards: { enabled: true } } : {}),
    },
    ...(has('monitoring') ? { prometheus: { enabled: true }, dashboards: { enabled: true } } : {}),
    envoy: { rollOutPods: true, resources: memoryBounds('64Mi', '2Gi') },
    hubble: { enabled: false },
    // Read when the operator starts, so the Gateway API CRDs must exist by then.
    gatewayAPI: { enabled: has('gateway-api') },
    // Otherwise Cilium renames the CNI config of Multus, which also stays once installed. When chained behind Kube-OVN
    // it touches no CNI config.
    cni: { exclusive: false },
    ...(has('kube-ovn') ? chainedValues(usedSubnets) : {}),
  }),
  objects: ({ has }) => (has('kube-ovn') ? [chainedConfig] : []),
  after: ['gateway-api'],
  provides: 'network',
  images: [
    'quay.io/cilium/cilium:v1.19.6@sha256:0df5b2750b64c49843aba1d649e9eaf61467cb0645ad3171db6f6962c095ac92',
    'quay.io/cilium/cilium-envoy:v1.36.9-1782267392-edeb3f2af56c37c407efa1f63f0b32f595399bbc@sha256:767101fb8a5e38f055778cb43b7aa8eed80450b37f8121effac3d9de9e06dc99',
    'quay.io/cilium/operator-generic:v1.19.6@sha256:0db4ca4e06969d8904ee036617795d0e9c3228cf7b8d902ba74fc2bb98d2d665',
  ],
  isRetained: true,
};
