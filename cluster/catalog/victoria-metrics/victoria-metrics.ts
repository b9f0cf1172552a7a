import type { KubeObject } from '../../kube/kube-object.ts';
import type { Component } from '../component.ts';

const apiVersion = 'operator.victoriametrics.com/v1beta1';
const namespace = 'victoria-metrics';
const metadata = { name: 'platform', namespace };

/** The URL for reading and writing metrics. */
export const metricsUrl = (dnsDomain: string): string => `http://vmsingle-platform.${namespace}.svc.${dnsDomain}:8428`;

export const victoriaMetrics: Component = {
  id: 'victoria-metrics',
  title: 'VictoriaMetrics',
  purpose: 'stores node and pod metrics for 14 days',
  license: 'Apache-2.0',
  chart: {
    repository: 'https://victoriametrics.github.io/helm-charts',
    name: 'victoria-metrics-operator',
    version: '0.61.0',
    digest: 'e6d5409cbb54c8fb1ad69f9eefeb5d8b28b548fd8e13b8b425d0611aa227a92a',
  },
  namespace: { name: namespace },
  values: ({ dnsDomain }) => ({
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
    {
      apiVersion,
      kind: 'VMServiceScrape',
      metadata,
      spec: {
        namespaceSelector: { any: true },
        selector: {
          matchExpressions: [
            {
              key: 'app.kubernetes.io/name',
              operator: 'In',
              values: ['kube-state-metrics', 'prometheus-node-exporter'],
            },
          ],
        },
        // The port names of the two exporters. kube-state-metrics labels each series with the object that it describes.
        endpoints: [{ port: 'http', honorLabels: true }, { port: 'metrics' }],
      },
    },
  ],
  ready: ['VMSingle', 'VMAgent'].map((kind) => ({
    ...{ apiVersion, kind },
    ...{ field: 'status.updateStatus', is: 'operational' },
  })),
  needs: ['cert-manager', 'storage'],
  images: [
    'victoriametrics/operator:v0.68.4',
    // The operator's default, from internal/config/config.go.
    'victoriametrics/operator:config-reloader-v0.68.4',
    'victoriametrics/victoria-metrics:v1.136.0',
    'victoriametrics/vmagent:v1.136.0',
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
    bearerTokenFile: '/var/run/secrets/kubernetes.io/serviceaccount/token',
  },
});
