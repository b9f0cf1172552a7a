import type { PlatformFacts } from '../platform-facts.ts';
import { scrapesAgent } from './scrape-targets.ts';

/** An alerting rule in the Prometheus format. */
interface AlertRule {
  readonly alert: string;
  readonly expr: string;
  readonly for: string;
  readonly labels: { readonly severity: string };
  readonly annotations: { readonly summary: string };
}

/** In `summary`, `<name>` stands for the value of that label. */
const withSeverity =
  (severity: string) =>
  (alert: string, duration: string, expr: string, summary: string): AlertRule => ({
    alert,
    expr,
    for: duration,
    labels: { severity },
    annotations: { summary: summary.replaceAll(/<(\w+)>/g, '{{ $$labels.$1 }}') },
  });
const critical = withSeverity('critical');
const warning = withSeverity('warning');

const poolFree =
  'linstor_storage_pool_capacity_free_bytes{driver!="DISKLESS"} / linstor_storage_pool_capacity_total_bytes';

const storage = [
  critical(
    'LinstorControllerDown',
    '10m',
    'absent(up{job="linstor-controller"} == 1)',
    'The LINSTOR controller is unreachable, so no volume can be created or attached',
  ),
  // 2 is ONLINE.
  warning(
    'LinstorSatelliteOffline',
    '15m',
    'linstor_node_state{nodetype="SATELLITE"} != 2',
    'The LINSTOR satellite on <node> is offline',
  ),
  warning('StoragePoolFilling', '15m', `${poolFree} < 0.2`, 'Pool <storage_pool> on <node> is more than 80% full'),
  critical('StoragePoolFull', '5m', `${poolFree} < 0.05`, 'Pool <storage_pool> on <node> is more than 95% full'),
  critical('DrbdQuorumLost', '2m', 'drbd_device_quorum == 0', 'Volume <name> has no quorum on <node>'),
  critical('DrbdDiskLost', '2m', 'drbd_device_unintentionaldiskless == 1', 'Volume <name> lost its disk on <node>'),
  warning(
    'DrbdDisconnected',
    '15m',
    'drbd_connection_state{drbd_connection_state!="Connected"} == 1',
    'Volume <name> on <node> is not connected to <conn_name>',
  ),
  warning(
    'DrbdReplicaOutdated',
    '1h',
    'drbd_device_state{drbd_device_state!~"UpToDate|Diskless"} == 1',
    'The replica of <name> on <node> is <drbd_device_state>',
  ),
];

const cilium = [
  warning(
    'CiliumNodesUnreachable',
    '15m',
    'cilium_node_health_connectivity_status{type="node",status="unreachable"} > 0',
    'Cilium on <node> cannot reach some nodes',
  ),
  warning(
    'CiliumMapFilling',
    '15m',
    'cilium_bpf_map_pressure > 0.9',
    'The BPF map <map_name> on <node> is more than 90% full',
  ),
];

const platform = [
  critical('FluxDown', '15m', 'absent(up{job="flux"} == 1)', 'No Flux controller is reachable'),
  // A retry changes `ready` between False and Unknown, which must not restart the wait.
  warning(
    'FluxNotReady',
    '30m',
    'max by (customresource_kind, exported_namespace, name) (gotk_resource_info{ready!="True",suspended!="true"})',
    '<customresource_kind> <exported_namespace>/<name> is not ready',
  ),
  warning(
    'CertificateExpiring',
    '1h',
    '(certmanager_certificate_expiration_timestamp_seconds > 0) - time() < 7 * 86400 and certmanager_certificate_renewal_timestamp_seconds < time()',
    'Certificate <exported_namespace>/<name> was not renewed and expires within a week',
  ),
  warning(
    'AlertDeliveryFailing',
    '15m',
    'rate(alertmanager_notifications_failed_total[10m]) > 0',
    'Alertmanager cannot deliver to its <integration> receiver',
  ),
];

const agent = [
  warning(
    'RackwrightAgentDown',
    '10m',
    'absent(up{job="rackwright"} == 1)',
    'No Rackwright agent is reachable, so etcd may not be backed up',
  ),
  critical(
    'RackwrightCriticalProblem',
    '1m',
    'sum by (kind) (rackwright_problems{severity="critical"}) > 0',
    '`rackwright status` reports <kind>',
  ),
  warning(
    'RackwrightProblem',
    '15m',
    'sum by (kind) (rackwright_problems{severity="warning"}) > 0',
    '`rackwright status` reports <kind>',
  ),
];

const services = [
  critical('PostgresDown', '5m', 'cnpg_collector_up == 0', 'PostgreSQL <namespace>/<pod> is down'),
  warning(
    'PostgresReplicationLag',
    '10m',
    'cnpg_pg_replication_lag > 300',
    'PostgreSQL <namespace>/<pod> is more than 5 minutes behind its primary',
  ),
  warning(
    'PostgresArchivingFailing',
    '15m',
    'cnpg_pg_stat_archiver_last_failed_time > cnpg_pg_stat_archiver_last_archived_time',
    'PostgreSQL <namespace>/<pod> cannot archive its WAL',
  ),
  critical('MariadbDown', '5m', 'mysql_up == 0', 'MariaDB <namespace>/<target> is down'),
  warning(
    'MariadbReplicationStopped',
    '10m',
    'mysql_slave_status_slave_io_running == 0 or mysql_slave_status_slave_sql_running == 0',
    'MariaDB <namespace>/<target> does not replicate',
  ),
  critical('RedisDown', '5m', 'redis_up == 0', 'Redis <namespace>/<pod> is down'),
  warning(
    'RedisReplicaDisconnected',
    '10m',
    'redis_master_link_up == 0',
    'Redis <namespace>/<pod> is not connected to its primary',
  ),
  critical(
    'ClickhouseDown',
    '5m',
    'chi_clickhouse_metric_fetch_errors{fetch_type="system.metrics"} > 0',
    'ClickHouse <hostname> does not answer',
  ),
  warning(
    'ClickhouseReadOnly',
    '10m',
    'chi_clickhouse_metric_ReadonlyReplica > 0',
    'ClickHouse <hostname> has read-only replicated tables',
  ),
  critical(
    'KafkaPartitionsOffline',
    '5m',
    'kafka_controller_kafkacontroller_offlinepartitionscount > 0',
    'Kafka <namespace>/<strimzi_io_cluster> has partitions without a leader',
  ),
  warning(
    'KafkaUnderReplicated',
    '30m',
    'kafka_server_replicamanager_underreplicatedpartitions > 0',
    'Kafka <namespace>/<pod> leads partitions that lack replicas',
  ),
  critical(
    'RabbitmqPublishersBlocked',
    '5m',
    'rabbitmq_alarms_memory_used_watermark == 1 or rabbitmq_alarms_free_disk_space_watermark == 1',
    'RabbitMQ <namespace>/<pod> is short of memory or disk space and blocks publishers',
  ),
  warning(
    'NatsSlowConsumers',
    '15m',
    'delta(nats_varz_slow_consumers[10m]) > 0',
    'NATS <namespace>/<pod> keeps disconnecting slow consumers',
  ),
  critical(
    'BalancerWithoutTargets',
    '5m',
    'haproxy_backend_active_servers{proxy="targets"} == 0',
    'Balancer <namespace>/<pod> reaches none of its targets',
  ),
  critical(
    'TenantEtcdWithoutLeader',
    '5m',
    'etcd_server_has_leader{job="tenant-datastore"} == 0',
    'etcd <namespace>/<pod> has no leader',
  ),
];

/** The rule groups for what the rules of kube-prometheus do not cover. */
export function alertRules(
  facts: PlatformFacts,
): readonly { readonly name: string; readonly rules: readonly AlertRule[] }[] {
  const { has } = facts;
  return [
    { name: 'platform', rules: platform },
    ...(has('cilium') ? [{ name: 'cilium', rules: cilium }] : []),
    ...(has('linstor') ? [{ name: 'storage', rules: storage }] : []),
    ...(scrapesAgent(facts) ? [{ name: 'rackwright', rules: agent }] : []),
    { name: 'services', rules: services },
  ];
}
