import type { KubeObject } from '../../kube/kube-object.ts';
import type { Component } from '../component.ts';
import { logsUrl } from '../loki/loki.ts';
import { metricsUrl } from '../victoria-metrics/victoria-metrics.ts';

const apiVersion = 'grafana.integreatly.org/v1beta1';
const namespace = 'grafana';
const labels = { dashboards: 'platform' };

/** A data source of the given Grafana type. */
const datasource = (type: string, url: string): KubeObject => ({
  apiVersion,
  kind: 'GrafanaDatasource',
  metadata: { name: type, namespace },
  spec: { instanceSelector: { matchLabels: labels }, datasource: { name: type, type, url, access: 'proxy' } },
});

/** Stores users and dashboards on a volume. The operator names the claim, but does not mount it. */
const withVolume = {
  persistentVolumeClaim: { spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '2Gi' } } } },
  deployment: {
    spec: {
      // Only one node can mount the volume.
      strategy: { type: 'Recreate' },
      template: {
        spec: {
          securityContext: { fsGroup: 10_001 },
          volumes: [{ name: 'grafana-data', persistentVolumeClaim: { claimName: 'grafana-pvc' } }],
        },
      },
    },
  },
};

export const grafana: Component = {
  id: 'grafana',
  title: 'Grafana',
  purpose: 'dashboards, managed as custom resources',
  license: 'AGPL-3.0-only',
  note: 'The `admin` password is in the Secret grafana-admin-credentials.',
  chart: { repository: 'oci://ghcr.io/grafana/helm-charts', name: 'grafana-operator', version: 'v5.13.0' },
  namespace: { name: namespace },
  config: ({ has, dnsDomain }) => [
    {
      apiVersion,
      kind: 'Grafana',
      metadata: { name: 'grafana', namespace, labels },
      // Both data sources wait for storage. Without them, Grafana must be able to start before any pool exists.
      spec: has('victoria-metrics') || has('loki') ? withVolume : {},
    },
    ...(has('victoria-metrics') ? [datasource('prometheus', metricsUrl(dnsDomain))] : []),
    ...(has('loki') ? [datasource('loki', logsUrl(dnsDomain))] : []),
  ],
  ready: [{ apiVersion, kind: 'Grafana', field: 'status.stageStatus', is: 'success' }],
  needs: ['network'],
  after: ['victoria-metrics', 'loki'],
  images: [
    'ghcr.io/grafana/grafana-operator:v5.13.0',
    // The operator's default, from controllers/config/operator_constants.go.
    'docker.io/grafana/grafana:10.4.3',
  ],
};
