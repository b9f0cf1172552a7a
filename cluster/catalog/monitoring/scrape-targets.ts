import { agentName, rackwrightNamespace } from '../cluster-agent/names.ts';
import type { PlatformFacts } from '../platform-facts.ts';

/** Pods that serve metrics. */
export interface PodTarget {
  readonly job: string;
  /** The component without which there are no such pods. */
  readonly of?: string;
  /** Absent for pods in any namespace. */
  readonly namespace?: string;
  /** Pod labels. `true` accepts any value. */
  readonly labels: Readonly<Record<string, string | true>>;
  /** A regular expression for the names of the container ports. */
  readonly port: string;
  /** Pod labels that upstream's dashboards expect on every series. */
  readonly keptLabels?: readonly string[];
  /** More fields of the scrape endpoint. */
  readonly endpoint?: Readonly<Record<string, unknown>>;
}

const name = 'app.kubernetes.io/name';
const component = 'app.kubernetes.io/component';

/** Marks the pods of our own service charts that have a port named `metrics`. */
export const scrapeLabel = 'rackwright.dev/metrics';

const cilium = { of: 'cilium', namespace: 'kube-system' };
const linstor = { of: 'linstor', namespace: 'piraeus-datastore' };

const platformTargets: readonly PodTarget[] = [
  { job: 'coredns', namespace: 'kube-system', labels: { 'k8s-app': 'kube-dns' }, port: 'metrics' },
  // The second form is that of Flux on the host network.
  { job: 'flux', namespace: 'flux-system', labels: { app: true }, port: 'http-prom|metrics-[0-9]+' },
  {
    job: 'rackwright',
    of: 'cluster-agent',
    namespace: rackwrightNamespace,
    labels: { [name]: agentName },
    port: 'metrics',
    endpoint: { honorLabels: true },
  },
  { ...cilium, job: 'cilium-agent', labels: { 'k8s-app': 'cilium' }, port: 'prometheus', keptLabels: ['k8s-app'] },
  {
    ...cilium,
    job: 'cilium-operator',
    labels: { 'io.cilium/app': 'operator' },
    port: 'prometheus',
    keptLabels: ['io.cilium/app'],
  },
  { ...cilium, job: 'cilium-envoy', labels: { 'k8s-app': 'cilium-envoy' }, port: 'envoy-metrics' },
  { ...linstor, job: 'linstor-controller', labels: { [component]: 'linstor-controller' }, port: 'api' },
  { ...linstor, job: 'drbd', labels: { [component]: 'linstor-satellite' }, port: 'prometheus' },
  {
    job: 'cert-manager',
    of: 'cert-manager',
    namespace: 'cert-manager',
    labels: { [component]: 'controller' },
    port: 'http-metrics',
  },
];

const serviceTargets: readonly PodTarget[] = [
  { job: 'postgres', of: 'postgres-operator', labels: { 'cnpg.io/podRole': 'instance' }, port: 'metrics' },
  { job: 'redis', of: 'redis-operator', labels: { 'app.kubernetes.io/part-of': 'redis-failover' }, port: 'metrics' },
  // The operator's exporter queries every server. MariaDB is absent here because its operator writes a ServiceMonitor.
  {
    job: 'clickhouse',
    of: 'clickhouse-operator',
    namespace: 'clickhouse-operator',
    labels: { [name]: 'altinity-clickhouse-operator' },
    port: 'metrics',
  },
  {
    job: 'kafka',
    of: 'kafka-operator',
    labels: { 'strimzi.io/kind': 'Kafka' },
    port: 'tcp-prometheus',
    keptLabels: ['strimzi.io/cluster'],
  },
  { job: 'rabbitmq', of: 'rabbitmq-operator', labels: { [component]: 'rabbitmq' }, port: 'prometheus' },
  { job: 'nats', labels: { [name]: 'nats' }, port: 'prom-metrics' },
  { job: 'seaweedfs', of: 'seaweedfs', namespace: 'seaweedfs', labels: { [name]: 'seaweedfs' }, port: 'metrics' },
  {
    job: 'kubevirt',
    of: 'kubevirt',
    namespace: 'kubevirt',
    labels: { 'prometheus.kubevirt.io': 'true' },
    port: 'metrics',
    // Its series carry the namespace of the VM. Its CA is internal to KubeVirt.
    endpoint: { scheme: 'https', tlsConfig: { insecureSkipVerify: true }, honorLabels: true },
  },
  // Upstream's etcd rules apply to every job with `etcd` in its name, and would count all tenants as one cluster.
  {
    job: 'tenant-datastore',
    of: 'etcd-operator',
    labels: { 'etcd-operator.cozystack.io/cluster': true },
    port: 'metrics',
  },
  { job: 'service', labels: { [scrapeLabel]: true }, port: 'metrics' },
];

export const podTargets: readonly PodTarget[] = [...platformTargets, ...serviceTargets];

/** Whether an agent is scraped, in the cluster or outside it. */
export const scrapesAgent = ({ has, monitoring }: PlatformFacts): boolean =>
  has('cluster-agent') || monitoring.agent !== undefined;
