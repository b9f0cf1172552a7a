import type { Component } from '../component.ts';
import { metricsApi, vmagentImage } from '../victoria-metrics/metrics-api.ts';
import { alertRules } from './alert-rules.ts';
import { alertingObjects } from './alerting-objects.ts';
import { controlPlaneScraper, etcdMetricsPatch } from './control-plane-scraper.ts';
import { dashboards } from './dashboards.ts';
import { scrapes } from './scrapes.ts';

const namespace = 'monitoring';

export const monitoring: Component = {
  id: 'monitoring',
  title: 'Monitoring',
  purpose: '[scrapes, alert rules, Alertmanager and dashboards](monitoring.md) for the cluster and its services',
  license: 'Apache-2.0',
  // The control plane scraper uses the host network.
  namespace: { name: namespace, privileged: true },
  objects: (facts) => [
    ...scrapes(namespace, facts),
    ...controlPlaneScraper(namespace, facts),
    ...alertingObjects(namespace, facts),
    {
      apiVersion: metricsApi,
      kind: 'VMRule',
      metadata: { name: 'platform', namespace },
      spec: { groups: alertRules(facts) },
    },
  ],
  config: (facts) => (facts.has('grafana') ? dashboards(namespace, facts) : []),
  ready: ['VMAlert', 'VMAlertmanager'].map((kind) => ({
    apiVersion: metricsApi,
    kind,
    field: 'status.updateStatus',
    is: 'operational',
  })),
  needs: ['victoria-metrics', 'kube-prometheus'],
  after: ['grafana'],
  isOptional: true,
  controlPlaneConfig: ({ monitoring: settings }) => (settings?.etcd ? etcdMetricsPatch : undefined),
  // The last two are the operator's defaults, from internal/config/config.go.
  images: [vmagentImage, 'victoriametrics/vmalert:v1.148.0', 'prom/alertmanager:v0.31.0'],
};
