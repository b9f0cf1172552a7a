import type { Dashboard, Panel } from './dashboard-json.ts';

const inNamespace = 'namespace=~"$namespace"';

const sumOf = (metric: string, by = 'pod', more = '') => `sum by (namespace, ${by}) (${metric}{${inNamespace}${more}})`;
const rateOf = (metric: string, by = 'pod', more = '') =>
  `sum by (namespace, ${by}) (rate(${metric}{${inNamespace}${more}}[5m]))`;

/** The objects of a service are named after its kind. Some operators add a prefix. */
function podPanels(kind: string): readonly Panel[] {
  const pods = `,pod=~"(ch[ik]-|rf[rs]-|virt-launcher-|etcd-)?${kind}-.*"`;
  const containers = `${pods},container!=""`;
  return [
    ['CPU', 'short', rateOf('container_cpu_usage_seconds_total', 'pod', containers)],
    ['Memory', 'bytes', sumOf('container_memory_working_set_bytes', 'pod', containers)],
    ['Received', 'Bps', rateOf('container_network_receive_bytes_total', 'pod', pods)],
    ['Sent', 'Bps', rateOf('container_network_transmit_bytes_total', 'pod', pods)],
    ['Restarts', 'short', sumOf('kube_pod_container_status_restarts_total', 'pod', pods)],
    ['Volume usage', 'bytes', volumes('kubelet_volume_stats_used_bytes', kind)],
  ];
}

const volumes = (metric: string, kind: string) =>
  sumOf(metric, 'persistentvolumeclaim', `,persistentvolumeclaim=~"(.*-)?${kind}-.*"`);

const withPods = (id: string, title: string, ...own: readonly Panel[]): Dashboard => ({
  id,
  title,
  panels: [...own, ...podPanels(id)],
});

const postgresPanels = (kind: string): readonly Panel[] => [
  ['Connections', 'short', sumOf('cnpg_backends_total', 'pod', `,pod=~"${kind}-.*"`)],
  ['Commits', 'ops', rateOf('cnpg_pg_stat_database_xact_commit', 'pod', `,pod=~"${kind}-.*"`)],
];

const ofClickhouse = (metric: string) => `chi_clickhouse_${metric}{exported_namespace=~"$namespace"}`;
const ofGateways = '{envoy_cluster_name=~"$namespace/.*"}';

/** One dashboard for each kind of service, with the id of that kind. */
export const serviceDashboards: readonly Dashboard[] = [
  withPods('postgres', 'PostgreSQL', ...postgresPanels('postgres')),
  withPods('ferretdb', 'FerretDB', ...postgresPanels('ferretdb')),
  withPods(
    'mariadb',
    'MariaDB',
    ['Connections', 'short', sumOf('mysql_global_status_threads_connected', 'target')],
    ['Queries', 'ops', rateOf('mysql_global_status_queries', 'target')],
    ['Slow queries', 'ops', rateOf('mysql_global_status_slow_queries', 'target')],
    ['Replication lag', 's', sumOf('mysql_slave_status_seconds_behind_master', 'target')],
  ),
  withPods(
    'redis',
    'Redis',
    ['Clients', 'short', sumOf('redis_connected_clients')],
    ['Commands', 'ops', rateOf('redis_commands_processed_total')],
    ['Keys', 'short', sumOf('redis_db_keys')],
    ['Evictions', 'ops', rateOf('redis_evicted_keys_total')],
  ),
  withPods(
    'clickhouse',
    'ClickHouse',
    ['Queries', 'ops', `sum by (hostname) (rate(${ofClickhouse('event_Query')}[5m]))`],
    ['Inserted rows', 'ops', `sum by (hostname) (rate(${ofClickhouse('event_InsertedRows')}[5m]))`],
  ),
  withPods(
    'kafka',
    'Kafka',
    ['Partitions', 'short', sumOf('kafka_server_replicamanager_partitioncount')],
    ['Under-replicated partitions', 'short', sumOf('kafka_server_replicamanager_underreplicatedpartitions')],
  ),
  withPods(
    'rabbitmq',
    'RabbitMQ',
    ['Connections', 'short', sumOf('rabbitmq_connections')],
    ['Published messages', 'ops', rateOf('rabbitmq_global_messages_received_total')],
    ['Ready messages', 'short', sumOf('rabbitmq_queue_messages_ready')],
    ['Unacknowledged messages', 'short', sumOf('rabbitmq_queue_messages_unacked')],
  ),
  withPods(
    'nats',
    'NATS',
    ['Connections', 'short', sumOf('nats_varz_connections')],
    ['Published messages', 'ops', rateOf('nats_varz_in_msgs')],
  ),
  {
    id: 'bucket',
    title: 'Buckets',
    panels: [
      ['Size', 'bytes', 'max by (bucket) (SeaweedFS_s3_bucket_size_bytes)'],
      ['Requests', 'ops', 'sum by (bucket, code) (rate(SeaweedFS_s3_request_total[5m]))'],
    ],
  },
  {
    id: 'disk',
    title: 'Disks',
    panels: [
      ['Size', 'bytes', volumes('kube_persistentvolumeclaim_resource_requests_storage_bytes', 'disk')],
      ['Reads by VM', 'Bps', rateOf('kubevirt_vmi_storage_read_traffic_bytes_total', 'name')],
      ['Writes by VM', 'Bps', rateOf('kubevirt_vmi_storage_write_traffic_bytes_total', 'name')],
    ],
  },
  withPods(
    'vm',
    'Virtual machines',
    ['Guest CPU', 'short', rateOf('kubevirt_vmi_cpu_usage_seconds_total', 'name')],
    ['Usable guest memory', 'bytes', sumOf('kubevirt_vmi_memory_usable_bytes', 'name')],
  ),
  withPods(
    'kubernetes',
    'Tenant clusters',
    ['etcd size', 'bytes', sumOf('etcd_mvcc_db_total_size_in_bytes', 'pod', ',job="tenant-datastore"')],
    ['etcd has a leader', 'short', sumOf('etcd_server_has_leader', 'pod', ',job="tenant-datastore"')],
  ),
  withPods(
    'vpn',
    'VPN',
    ['Access keys', 'short', sumOf('shadowsocks_keys')],
    ['Client traffic by key', 'Bps', rateOf('shadowsocks_data_bytes', 'pod, access_key', ',dir=~"c[<>]p"')],
    ['New TCP connections', 'ops', rateOf('shadowsocks_tcp_connections_opened')],
  ),
  withPods(
    'http-cache',
    'HTTP cache',
    ['Requests, including those between replicas', 'ops', rateOf('nginx_http_requests_total')],
    ['Connections', 'short', sumOf('nginx_connections_active')],
  ),
  withPods(
    'balancer',
    'Balancers',
    ['Connections', 'short', sumOf('haproxy_backend_current_sessions')],
    ['Reachable targets', 'short', sumOf('haproxy_backend_active_servers')],
  ),
  {
    id: 'gateway',
    title: 'Gateways',
    panels: [
      [
        'Responses by class',
        'ops',
        `sum by (envoy_cluster_name, envoy_response_code_class) (rate(envoy_cluster_upstream_rq_xx${ofGateways}[5m]))`,
      ],
      ['Connections', 'short', `sum by (envoy_cluster_name) (envoy_cluster_upstream_cx_active${ofGateways})`],
    ],
  },
];
