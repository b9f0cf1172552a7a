import type { Component } from '../component.ts';

const version = 'v1.9.0';
const namespace = 'kubevirt';

export const kubevirt: Component = {
  id: 'kubevirt',
  title: 'KubeVirt',
  purpose: 'virtual machines, with instance types',
  license: 'Apache-2.0',
  kubernetes: { min: '1.34', max: '1.36' },
  note: 'The machines need VT-x or AMD-V enabled in their firmware.',
  manifest: {
    url: `https://github.com/kubevirt/kubevirt/releases/download/${version}/kubevirt-operator.yaml`,
    version,
    digest: 'f11307caafc3c23ffedf9887d8beb5a4419e2694da242fa68f63d1ec820de2e0',
  },
  namespace: { name: namespace, privileged: true },
  config: () => [
    {
      apiVersion: 'kubevirt.io/v1',
      kind: 'KubeVirt',
      metadata: { name: 'kubevirt', namespace },
      spec: {
        configuration: {
          evictionStrategy: 'LiveMigrate',
          vmRolloutStrategy: 'LiveUpdate',
          developerConfiguration: {
            featureGates: ['HotplugVolumes', 'ExpandDisks', 'CPUManager', 'VMExport'],
            // On by default since 1.9. They need more images, Kubernetes 1.35 and another webhook, in that order.
            disabledFeatureGates: ['Template', 'ImageVolume', 'ExternalNetResourceInjection'],
          },
        },
        workloadUpdateStrategy: { workloadUpdateMethods: ['LiveMigrate', 'Evict'] },
      },
    },
  ],
  ready: [{ apiVersion: 'kubevirt.io/v1', kind: 'KubeVirt', field: 'status.phase', is: 'Deployed' }],
  needs: ['network'],
  node: {
    config: {
      machine: {
        files: [
          {
            path: '/etc/cri/conf.d/20-customization.part',
            op: 'create',
            permissions: 0o644,
            // Without this, a virtual machine cannot open a disk that is a block device.
            content: '[plugins."io.containerd.cri.v1.runtime"]\n  device_ownership_from_security_context = true\n',
          },
        ],
      },
    },
  },
  images: [
    'virt-operator',
    'virt-api',
    'virt-controller',
    'virt-handler',
    'virt-launcher',
    'virt-exportproxy',
    'virt-exportserver',
    'virt-synchronization-controller',
    'libguestfs-tools',
    'pr-helper',
    'sidecar-shim',
  ].map((name) => `quay.io/kubevirt/${name}:${version}`),
  minutes: 15,
  isRetained: true,
};
