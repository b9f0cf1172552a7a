import type { Chart, Component } from '../component.ts';
import { memoryBounds } from '../memory-bounds.ts';
import { chainedConfig, chainedValues } from './kube-ovn-chaining.ts';

/** KubePrism, the API server load balancer on every Talos node. Services are not routed until Cilium runs. */
const kubePrism = { k8sServiceHost: 'localhost', k8sServicePort: 7445 };

export const ciliumChart: Chart = {
  repository: 'https://helm.cilium.io',
  name: 'cilium',
  version: '1.19.5',
  digest: '56b60445a2c650b387ce2edb13cfd8d83219a9da693b0523915dba8be451a29e',
};

export const cilium: Component = {
  id: 'cilium',
  title: 'Cilium',
  purpose: 'CNI, kube-proxy replacement and network policies',
  license: 'Apache-2.0',
  chart: ciliumChart,
  // Talos admits privileged pods in kube-system, and the Cilium tools expect it there.
  namespace: { name: 'kube-system' },
  values: ({ replicas, has, isDualStack, usedSubnets }) => ({
    ...kubePrism,
    kubeProxyReplacement: true,
    // VM traffic bypasses the sockets of its pod. Without this, VMs cannot reach any Service, including DNS.
    ...(has('kubevirt') ? { socketLB: { hostNamespaceOnly: true } } : {}),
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
    operator: { replicas: replicas(2), rollOutPods: true, resources: memoryBounds('64Mi', '1Gi') },
    envoy: { rollOutPods: true, resources: memoryBounds('64Mi', '2Gi') },
    hubble: { enabled: false },
    // Read when the operator starts, so the Gateway API CRDs must exist by then.
    gatewayAPI: { enabled: has('gateway-api') },
    // Otherwise Cilium renames the CNI config of Multus. When chained behind Kube-OVN it touches no CNI config.
    ...(has('multus') ? { cni: { exclusive: false } } : {}),
    ...(has('kube-ovn') ? chainedValues(usedSubnets) : {}),
  }),
  objects: ({ has }) => (has('kube-ovn') ? [chainedConfig] : []),
  after: ['gateway-api'],
  provides: 'network',
  images: [
    'quay.io/cilium/cilium:v1.19.5@sha256:20fbbc14ac20b55a292c0dcda5571bf31cde30a7dbc68c29db3e709390ab0732',
    'quay.io/cilium/cilium-envoy:v1.36.8-1781157951-a7f42a3390781539911b5b9107881b35ecc4e752@sha256:326f872e19ce8aa45170efbf583b3f301586ba3feead14b864676d4baf3b45ed',
    'quay.io/cilium/operator-generic:v1.19.5@sha256:be848a365776e07d0c5a895eda7aec928ddc52a5a1fa2f432fd7a286609e1db4',
  ],
  isRetained: true,
};
