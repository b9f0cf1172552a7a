import type { KubeObject } from '../../kube/kube-object.ts';
import { selfSigned } from '../cert-manager/cert-manager.ts';
import type { Component } from '../component.ts';
import { memoryBounds } from '../memory-bounds.ts';
import { internalCa, withInternalTls } from './internal-tls.ts';
import { storageClasses } from './storage-classes.ts';

const namespace = 'piraeus-datastore';

export const linstor: Component = {
  id: 'linstor',
  title: 'LINSTOR and DRBD (Piraeus)',
  purpose: 'volumes replicated across nodes',
  license: 'Apache-2.0',
  kubernetes: { min: '1.20' },
  chart: { repository: 'oci://ghcr.io/piraeusdatastore/piraeus-operator', name: 'piraeus', version: '2.10.2' },
  namespace: { name: namespace, privileged: true },
  values: () => ({
    installCRDs: true,
    tls: { certManagerIssuerRef: selfSigned },
    operator: { resources: memoryBounds('64Mi', '1Gi') },
  }),
  config: (facts) => [
    ...(facts.hasLinstorTls
      ? [...internalCa(namespace), ...[cluster, satellitesOnTalos].map(withInternalTls)]
      : [cluster, satellitesOnTalos]),
    ...storageClasses(facts),
  ],
  ready: [{ apiVersion: 'piraeus.io/v1', kind: 'LinstorCluster', condition: 'Available' }],
  needs: ['cert-manager', 'snapshot-controller'],
  provides: 'storage',
  node: {
    extensions: ['siderolabs/drbd'],
    config: {
      machine: {
        // When a node comes back, all of its volumes reconnect at once.
        sysctls: {
          'net.ipv4.tcp_orphan_retries': '3',
          'net.ipv4.tcp_fin_timeout': '30',
          'net.core.netdev_max_backlog': '5000',
          'net.core.netdev_budget': '600',
          'net.core.netdev_budget_usecs': '8000',
        },
        kernel: {
          modules: [
            // Otherwise DRBD waits for a user-mode helper that Talos does not have.
            { name: 'drbd', parameters: ['usermode_helper=disabled'] },
            { name: 'drbd_transport_tcp' },
            { name: 'dm-thin-pool' },
          ],
        },
      },
    },
  },
  images: [
    'quay.io/piraeusdatastore/piraeus-operator:v2.10.2',
    'quay.io/piraeusdatastore/piraeus-server:v1.32.3',
    'quay.io/piraeusdatastore/piraeus-csi:v1.10.3',
    'quay.io/piraeusdatastore/piraeus-csi-nfs-server:v1.10.3',
    'quay.io/piraeusdatastore/drbd-reactor:v1.10.0',
    'quay.io/piraeusdatastore/piraeus-ha-controller:v1.3.1',
    'quay.io/piraeusdatastore/linstor-affinity-controller:v1.3.0',
    'registry.k8s.io/sig-storage/csi-attacher:v4.10.0',
    'registry.k8s.io/sig-storage/csi-external-health-monitor-controller:v0.16.0',
    'registry.k8s.io/sig-storage/csi-node-driver-registrar:v2.15.0',
    'registry.k8s.io/sig-storage/csi-provisioner:v6.1.0',
    'registry.k8s.io/sig-storage/csi-resizer:v2.0.0',
    'registry.k8s.io/sig-storage/csi-snapshotter:v8.4.0',
    'registry.k8s.io/sig-storage/livenessprobe:v2.17.0',
  ],
  isRetained: true,
  minutes: 15,
};

/** Under memory pressure Talos first kills pods without a memory limit, whatever their priority class. */
const container = (name: string, cpu: string, memory: string, memoryLimit: string) => ({
  name,
  resources: { requests: { cpu, memory }, limits: { memory: memoryLimit } },
});

const cluster: KubeObject = {
  apiVersion: 'piraeus.io/v1',
  kind: 'LinstorCluster',
  metadata: { name: 'linstorcluster' },
  spec: {
    // Otherwise a control plane that runs no workloads gets no satellite, and its disks no pool.
    tolerations: [{ key: 'node-role.kubernetes.io/control-plane', operator: 'Exists', effect: 'NoSchedule' }],
    // Set for the whole cluster, so that they also reach the volumes that already exist.
    properties: [
      { name: 'DrbdOptions/Resource/on-no-quorum', value: 'suspend-io' },
      { name: 'DrbdOptions/Net/verify-alg', value: 'crc32c' },
    ],
    controller: { podTemplate: { spec: { containers: [container('linstor-controller', '250m', '700Mi', '4Gi')] } } },
  },
};

/**
 * Removes what needs systemd, kernel headers or a writable /etc. Talos has none of these, so the pods would never
 * start.
 */
const satellitesOnTalos: KubeObject = {
  apiVersion: 'piraeus.io/v1',
  kind: 'LinstorSatelliteConfiguration',
  metadata: { name: 'talos' },
  spec: {
    podTemplate: {
      spec: {
        // Replication continues while the CNI is being replaced.
        hostNetwork: true,
        containers: [
          container('linstor-satellite', '100m', '400Mi', '4Gi'),
          container('drbd-reactor', '10m', '32Mi', '512Mi'),
        ],
        initContainers: ['drbd-shutdown-guard', 'drbd-module-loader'].map((name) => ({ name, $patch: 'delete' })),
        volumes: [
          ...['run-systemd-system', 'run-drbd-shutdown-guard', 'systemd-bus-socket', 'lib-modules', 'usr-src'].map(
            (name) => ({ name, $patch: 'delete' }),
          ),
          ...['backup', 'archive'].map((name) => ({
            name: `etc-lvm-${name}`,
            hostPath: { path: `/var/etc/lvm/${name}`, type: 'DirectoryOrCreate' },
          })),
        ],
      },
    },
  },
};
