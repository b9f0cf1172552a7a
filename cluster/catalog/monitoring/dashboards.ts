import type { KubeObject } from '../../kube/kube-object.ts';
import { grafanaApi, instanceSelector } from '../grafana/grafana.ts';
import { kubePrometheusNamespace } from '../kube-prometheus/kube-prometheus.ts';
import type { PlatformFacts } from '../platform-facts.ts';
import { type Dashboard, dashboardJson } from './dashboard-json.ts';
import { agentDashboard, platformDashboard, storageDashboard } from './platform-dashboards.ts';
import { scrapesAgent } from './scrape-targets.ts';
import { serviceDashboards } from './service-dashboards.ts';

const kubernetesDashboards = [
  'apiserver',
  'controller-manager',
  'scheduler',
  'kubelet',
  'k8s-coredns',
  'k8s-resources-cluster',
  'k8s-resources-namespace',
  'k8s-resources-node',
  'k8s-resources-pod',
  'k8s-resources-workload',
  'cluster-total',
  'nodes',
  'node-cluster-rsrc-use',
  'persistentvolumesusage',
];

/** Dashboards in the ConfigMaps of upstream charts. A GrafanaDashboard must be in the namespace of its ConfigMap. */
const ofCharts = [
  {
    of: 'cilium',
    namespace: 'kube-system',
    name: 'cilium-dashboard',
    key: 'cilium-dashboard.json',
    folder: 'Platform',
  },
  {
    of: 'cilium',
    namespace: 'kube-system',
    name: 'cilium-operator-dashboard',
    key: 'cilium-operator-dashboard.json',
    folder: 'Platform',
  },
  {
    of: 'postgres-operator',
    namespace: 'cnpg-system',
    name: 'cnpg-grafana-dashboard',
    key: 'cnp.json',
    folder: 'Services',
  },
  {
    of: 'clickhouse-operator',
    namespace: 'clickhouse-operator',
    name: 'clickhouse-operator-altinity-clickhouse-operator-dashboards',
    key: 'Altinity_ClickHouse_Operator_dashboard.json',
    folder: 'Services',
  },
  {
    of: 'kafka-operator',
    namespace: 'kafka-operator',
    name: 'strimzi-kafka-exporter',
    key: 'strimzi-kafka-exporter.json',
    folder: 'Services',
  },
];

const dashboard = (name: string, namespace: string, folder: string, source: object): KubeObject => ({
  apiVersion: grafanaApi,
  kind: 'GrafanaDashboard',
  metadata: { name, namespace },
  spec: { instanceSelector, allowCrossNamespaceImport: true, folder, ...source },
});

/** Our own dashboards, and references to upstream's. None is downloaded at run time. */
export function dashboards(namespace: string, facts: PlatformFacts): readonly KubeObject[] {
  const { has, monitoring } = facts;
  const own = (folder: string) => (one: Dashboard) =>
    dashboard(one.id, namespace, folder, { json: dashboardJson(one) });
  const datasources = [{ inputName: 'DS_PROMETHEUS', datasourceName: 'prometheus' }];
  return [
    ...[...kubernetesDashboards, ...(monitoring.etcd ? ['etcd'] : [])].map((id) =>
      dashboard(id, kubePrometheusNamespace, 'Kubernetes', {
        configMapRef: { name: `kube-prometheus-${id}`, key: `${id}.json` },
      }),
    ),
    ...ofCharts
      .filter(({ of }) => has(of))
      .map(({ name, key, ...at }) =>
        dashboard(name, at.namespace, at.folder, { configMapRef: { name, key }, datasources }),
      ),
    ...[
      platformDashboard,
      ...(has('linstor') ? [storageDashboard] : []),
      ...(scrapesAgent(facts) ? [agentDashboard] : []),
    ].map(own('Platform')),
    ...serviceDashboards.map(own('Services')),
  ];
}
