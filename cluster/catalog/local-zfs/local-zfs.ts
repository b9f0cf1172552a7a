import { groupOf } from '../../../core/rack-spec/pools-of.ts';
import type { Component } from '../component.ts';
import { localClass } from '../storage/local-class.ts';

export const localZfs: Component = {
  id: 'local-zfs',
  title: 'OpenEBS Local PV ZFS',
  purpose: 'node-local volumes in ZFS pools, without LINSTOR',
  license: 'Apache-2.0',
  kubernetes: { min: '1.23' },
  chart: {
    repository: 'https://openebs.github.io/zfs-localpv',
    name: 'zfs-localpv',
    version: '2.10.1',
    digest: '65dc07bc5ad1b3037bbcd3915cc88cb9eb0a46eafd37e12ff73dc07ea85d1b6e',
  },
  namespace: { name: 'local-zfs', privileged: true },
  values: () => ({
    analytics: { enabled: false },
    crds: { csi: { volumeSnapshots: { enabled: false } } },
    // Talos has no /home, and its ZFS extension installs the tools here.
    zfsNode: { encrKeysDir: '/var/openebs/keys' },
    zfs: { bin: '/usr/local/sbin/zfs' },
  }),
  objects: ({ pools }) =>
    pools
      .filter(({ isLocal, kind }) => isLocal && kind === 'zfs')
      .map((pool) => localClass(pool, 'zfs.csi.openebs.io', { poolname: groupOf('local', pool.name), fstype: 'zfs' })),
  needs: ['snapshot-controller'],
  images: [
    'docker.io/openebs/zfs-driver:2.10.1',
    'registry.k8s.io/sig-storage/csi-node-driver-registrar:v2.13.0',
    'registry.k8s.io/sig-storage/csi-provisioner:v5.2.0',
    'registry.k8s.io/sig-storage/csi-resizer:v1.13.2',
    'registry.k8s.io/sig-storage/csi-snapshotter:v8.2.0',
    'registry.k8s.io/sig-storage/snapshot-controller:v8.2.0',
  ],
  isRetained: true,
};
