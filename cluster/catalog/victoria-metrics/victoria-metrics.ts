import type { KubeObject } from '../../kube/kube-object.ts';
import type { Component } from '../component.ts';
import { metricsApi as apiVersion, asJob, metricsUrl, serviceAccountToken, vmagentImage } from './metrics-api.ts';

const namespace = 'victoria-metrics';
const metadata = { name: 'platform', namespace };

export const victoriaMetrics: Component = {
  id: 'victoria-metrics',
  title: 'VictoriaMetrics',
  purpose: 'stores node and pod metrics for 14 days',
  license: 'Apache-2.0',
  kubernetes: { min: '1.25' },
  chart: {
    repository: 'https://victoriametrics.github.io/helm-charts',
    name: 'victoria-metrics-operator',
    version: '0.67.2',
    digest: 'b0710abec736218f67df0deb854404fbc812dd427d597a7b6d57d2094d9af326',
  },
  namespace: { name: namespace },
  values: ({ dnsDomain, has }) => ({
    // Deletes a converted rule with its PrometheusRule. The change also restarts the operator, which looks for the
    // Prometheus CRDs only at startup.
    operator: { enable_converter_ownership: has('kube-prometheus') },
    global: { cluster: { dnsDomain: `${dnsDomain}.` } },
    admissionWebhooks: { enabled: true, certManager: { enabled: true } },
  }),
  config: ({ dnsDomain }) => [
    {
      apiVersion,
      kind: 'VMSingle',
      metadata,
      spec: {
        retentionPeriod: '14d',
        port: '8428',
        storage: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '20Gi' } } },
      },
    },
    {
      apiVersion,
      kind: 'VMAgent',
      metadata,
      spec: { selectAllByDefault: true, remoteWrite: [{ url: `${metricsUrl(dnsDomain)}/api/v1/write` }] },
    },
    kubeletScrape('kubelet', '/metrics'),
    kubeletScrape('cadvisor', '/metrics/cadvisor'),
    // kube-state-metrics labels each series with the object that it describes.
    exporterScrape('kube-state-metrics', 'kube-state-metrics', { port: 'http', honorLabels: true }),
    exporterScrape('node-exporter', 'prometheus-node-exporter', { port: 'metrics' }),
  ],
  ready: ['VMSingle', 'VMAgent'].map((kind) => ({
    ...{ apiVersion, kind },
    ...{ field: 'status.updateStatus', is: 'operational' },
  })),
  needs: ['cert-manager', 'storage'],
  after: ['kube-prometheus'],
  images: [
    'victoriametrics/operator:v0.74.0',
    // The operator's default, from internal/config/config.go.
    'victoriametrics/operator:config-reloader-v0.74.0',
    'victoriametrics/victoria-metrics:v1.148.0',
    vmagentImage,
  ],
  isRetained: true,
};

const kubeletScrape = (name: string, path: string): KubeObject => ({
  apiVersion,
  kind: 'VMNodeScrape',
  metadata: { name, namespace },
  spec: {
    path,
    scheme: 'https',
    honorLabels: true,
    tlsConfig: { insecureSkipVerify: true },
    bearerTokenFile: serviceAccountToken,
    // The labels that the rules and dashboards of kube-prometheus expect.
    relabelConfigs: [
      asJob('kubelet'),
      { targetLabel: 'metrics_path', replacement: path },
      { sourceLabels: ['__meta_kubernetes_node_name'], targetLabel: 'node' },
    ],
  },
});

const exporterScrape = (job: string, chart: string, endpoint: object): KubeObject => ({
  apiVersion,
  kind: 'VMServiceScrape',
  metadata: { name: job, namespace },
  spec: {
    namespaceSelector: { matchNames: [job] },
    selector: { matchLabels: { 'app.kubernetes.io/name': chart } },
    endpoints: [{ ...endpoint, relabelConfigs: [asJob(job)] }],
  },
});
