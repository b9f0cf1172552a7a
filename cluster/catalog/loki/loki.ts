import type { Component } from '../component.ts';
import { memoryBounds } from '../memory-bounds.ts';

const namespace = 'loki';
const small = memoryBounds('32Mi', '512Mi');

/** The URL for reading and writing logs. */
export const logsUrl = (dnsDomain: string): string => `http://loki-gateway.${namespace}.svc.${dnsDomain}`;

export const loki: Component = {
  id: 'loki',
  title: 'Loki',
  purpose: 'stores pod logs for 14 days',
  license: 'AGPL-3.0-only',
  kubernetes: { min: '1.25' },
  chart: {
    repository: 'oci://ghcr.io/grafana-community/helm-charts',
    name: 'loki',
    version: '18.11.0',
    digest: 'd4d99424d197e1460878093c9fced02346669ab0698a0dca7c575ab76fff7aeb',
  },
  namespace: { name: namespace },
  values: ({ dnsDomain }) => ({
    deploymentMode: 'Monolithic',
    // One replica on a replicated volume. More would need an object store.
    singleBinary: { replicas: 1, persistence: { size: '20Gi' }, resources: memoryBounds('256Mi', '4Gi') },
    sidecar: { resources: memoryBounds('64Mi', '512Mi') },
    read: { replicas: 0 },
    write: { replicas: 0 },
    backend: { replicas: 0 },
    global: { clusterDomain: dnsDomain, dnsService: 'kube-dns', dnsNamespace: 'kube-system' },
    loki: {
      auth_enabled: false,
      commonConfig: { replication_factor: 1 },
      // The retention period has no effect unless the compactor enforces it.
      limits_config: {
        retention_period: '336h',
        // Fluent Bit sends every pod label besides its own, and Loki rejects streams with more than 15 by default.
        max_label_names_per_series: 40,
      },
      compactor: { retention_enabled: true, delete_request_store: 'filesystem' },
      storage: { type: 'filesystem' },
      schemaConfig: {
        configs: [
          {
            from: '2024-04-01',
            store: 'tsdb',
            object_store: 'filesystem',
            schema: 'v13',
            index: { prefix: 'loki_index_', period: '24h' },
          },
        ],
      },
    },
    // Its pods have anti-affinity, so a rolling update would never finish on a single node.
    gateway: { deploymentStrategy: { type: 'Recreate' }, resources: small, metrics: { resources: small } },
    lokiCanary: { resources: small },
    memcachedExporter: { resources: small },
    // The chart's default requests nearly 10 GiB.
    chunksCache: { allocatedMemory: 512 },
  }),
  needs: ['storage'],
  images: [
    'docker.io/grafana/loki:3.7.6',
    'docker.io/grafana/loki-canary:3.7.6',
    'docker.io/kiwigrid/k8s-sidecar:2.10.1',
    'docker.io/library/memcached:1.6.45-alpine',
    'docker.io/nginxinc/nginx-unprivileged:1.31-alpine',
    'docker.io/prom/memcached-exporter:v0.17.0',
    'ghcr.io/jkroepke/access-log-exporter:0.4.11',
  ],
  isRetained: true,
};
