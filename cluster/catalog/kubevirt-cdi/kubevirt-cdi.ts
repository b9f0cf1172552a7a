import type { Component } from '../component.ts';

const version = 'v1.64.0';

export const kubevirtCdi: Component = {
  id: 'kubevirt-cdi',
  title: 'Containerized Data Importer',
  purpose: 'imports images into virtual machine disks',
  license: 'Apache-2.0',
  manifest: {
    url: `https://github.com/kubevirt/containerized-data-importer/releases/download/${version}/cdi-operator.yaml`,
    version,
    digest: '9540acafd85ecf6523eb77c9759a24e6d02d7494e253baa6930a90f0b8fad63c',
  },
  namespace: { name: 'cdi' },
  config: () => [
    {
      apiVersion: 'cdi.kubevirt.io/v1beta1',
      kind: 'CDI',
      metadata: { name: 'cdi' },
      spec: {
        cloneStrategyOverride: 'csi-clone',
        config: { featureGates: ['HonorWaitForFirstConsumer'] },
      },
    },
  ],
  ready: [{ apiVersion: 'cdi.kubevirt.io/v1beta1', kind: 'CDI', field: 'status.phase', is: 'Deployed' }],
  needs: ['kubevirt', 'storage'],
  images: [
    'cdi-operator',
    'cdi-apiserver',
    'cdi-cloner',
    'cdi-controller',
    'cdi-importer',
    'cdi-uploadproxy',
    'cdi-uploadserver',
  ].map((name) => `quay.io/kubevirt/${name}:${version}`),
  isRetained: true,
};
