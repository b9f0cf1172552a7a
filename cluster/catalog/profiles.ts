import type { PlatformSettings } from '../../core/rack-spec/keys/platform.ts';

const minimal = ['cilium', 'cert-manager', 'linstor', 'metallb'];

const distro = [
  ...minimal,
  ...['gateway-api', 'ingress-nginx', 'metrics-server', 'vertical-pod-autoscaler'],
  ...['victoria-metrics', 'kube-state-metrics', 'node-exporter', 'loki', 'fluent-bit', 'grafana', 'monitoring'],
  ...['postgres-operator', 'mariadb-operator', 'clickhouse-operator', 'kafka-operator', 'redis-operator'],
  ...['rabbitmq-operator', 'rabbitmq-topology'],
];

/** The components of each profile. Their dependencies are added automatically. */
export const profiles: Readonly<Record<PlatformSettings['profile'], readonly string[]>> = {
  none: [],
  // Cozystack has its own catalog.
  cozystack: [],
  minimal,
  distro,
  full: [
    ...distro,
    ...['kube-ovn', 'multus', 'kubevirt', 'kubevirt-cdi', 'kamaji', 'cluster-api', 'etcd-operator'],
    ...['objectstorage-controller', 'seaweedfs', 'nats', 'ferretdb'],
  ],
};
