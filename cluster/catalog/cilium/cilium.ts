import type { Chart, Component } from '../component.ts';
import { chainedConfig, chainedValues } from './behind-kube-ovn.ts';

/** Where each Talos node reaches whichever API server is up: there is no routing of Services before Cilium. */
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
  purpose: 'pod network, routing of Services, network policies',
  license: 'Apache-2.0',
  chart: ciliumChart,
  // Talos lets every pod into kube-system, and the tools of Cilium look for it there.
  namespace: { name: 'kube-system' },
  values: ({ replicas, has }) => ({
    ...kubePrism,
    kubeProxyReplacement: true,
    // What virtual machines send goes through no socket of their pod: without it they reach no Service, not even DNS.
    ...(has('kubevirt') ? { socketLB: { hostNamespaceOnly: true } } : {}),
    ipam: { mode: 'kubernetes' },
    // Talos has mounted it already.
    cgroup: { autoMount: { enabled: false }, hostRoot: '/sys/fs/cgroup' },
    // The chart's own, without SYS_MODULE: Talos gives nobody the right to load kernel modules.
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
    operator: { replicas: replicas(2) },
    hubble: { enabled: false },
    // Looked at when the operator starts, and its definitions have to be there by then.
    gatewayAPI: { enabled: has('gateway-api') },
    // Else it puts the file aside by which kubelets find Multus. Behind Kube-OVN it touches none.
    ...(has('multus') ? { cni: { exclusive: false } } : {}),
    ...(has('kube-ovn') ? chainedValues : {}),
  }),
  objects: ({ has }) => (has('kube-ovn') ? [chainedConfig] : []),
  after: ['gateway-api'],
  provides: 'network',
  images: [
    'quay.io/cilium/cilium:v1.19.5@sha256:20fbbc14ac20b55a292c0dcda5571bf31cde30a7dbc68c29db3e709390ab0732',
    'quay.io/cilium/cilium-envoy:v1.36.8-1781157951-a7f42a3390781539911b5b9107881b35ecc4e752@sha256:326f872e19ce8aa45170efbf583b3f301586ba3feead14b864676d4baf3b45ed',
    'quay.io/cilium/operator-generic:v1.19.5@sha256:be848a365776e07d0c5a895eda7aec928ddc52a5a1fa2f432fd7a286609e1db4',
  ],
  isKept: true,
};
