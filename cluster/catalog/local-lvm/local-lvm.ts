import { groupOf } from '../../../core/rack-spec/pools-of.ts';
import type { Component } from '../component.ts';
import { localClass } from '../storage/local-class.ts';

export const localLvm: Component = {
  id: 'local-lvm',
  title: 'OpenEBS Local PV LVM',
  purpose: 'node-local volumes in LVM pools, without LINSTOR',
  license: 'Apache-2.0',
  kubernetes: { min: '1.23' },
  // From 1.8 on it deletes a thin pool with its last volume, and recreates it small and unmirrored.
  chart: {
    repository: 'https://openebs.github.io/lvm-localpv',
    name: 'lvm-localpv',
    version: '1.7.0',
    digest: '7218e67d5e44d408d2a64e5140a5ce6664810999d4fbb18552e03c5d67899917',
  },
  namespace: { name: 'local-lvm', privileged: true },
  values: () => ({
    analytics: { enabled: false },
    crds: { csi: { volumeSnapshots: { enabled: false } } },
    // It would report the free space outside the thin pool, which is zero.
    storageCapacity: false,
  }),
  objects: ({ pools }) =>
    pools
      .filter(({ isLocal, kind }) => isLocal && kind !== 'zfs')
      .map((pool) =>
        localClass(pool, 'local.csi.openebs.io', {
          storage: 'lvm',
          volgroup: groupOf('local', pool.name),
          thinProvision: pool.kind === 'lvm-thin' ? 'yes' : 'no',
        }),
      ),
  needs: ['snapshot-controller'],
  images: [
    'docker.io/openebs/lvm-driver:1.7.0',
    'registry.k8s.io/sig-storage/csi-node-driver-registrar:v2.13.0',
    'registry.k8s.io/sig-storage/csi-provisioner:v5.2.0',
    'registry.k8s.io/sig-storage/csi-resizer:v1.11.2',
    'registry.k8s.io/sig-storage/csi-snapshotter:v7.0.0',
    'registry.k8s.io/sig-storage/snapshot-controller:v7.0.0',
  ],
  isRetained: true,
};
