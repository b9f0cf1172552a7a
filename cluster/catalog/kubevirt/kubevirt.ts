import type { Component } from '../component.ts';

const version = 'v1.8.4';
const namespace = 'kubevirt';

export const kubevirt: Component = {
  id: 'kubevirt',
  title: 'KubeVirt',
  purpose: 'virtual machines, with instance types',
  license: 'Apache-2.0',
  kubernetes: { min: '1.33', max: '1.35' },
  note: 'The machines need VT-x or AMD-V enabled in their firmware.',
  manifest: {
    url: `https://github.com/kubevirt/kubevirt/releases/download/${version}/kubevirt-operator.yaml`,
    version,
    digest: 'd1d8264eec5b802c122bec6c54d8c3b11e119ee2a5c75602aaa8b53ea3857eda',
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
          developerConfiguration: { featureGates: ['HotplugVolumes', 'ExpandDisks', 'CPUManager', 'VMExport'] },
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
