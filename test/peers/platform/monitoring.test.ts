import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { dig, digList, digText, platformLayers } from '../../../cluster/index.ts';
import { rackWith } from '../../catalog/rack-with.ts';

const rack = rackWith({ profile: 'full', monitoring: { etcd: true, agent: '10.0.0.1:9464' } });
const objects = platformLayers(rack).flatMap((layer) => (layer.component.id === 'monitoring' ? layer.objects : []));
const of = (kind: string) => objects.filter((one) => one.kind === kind);
const groups = digList(of('VMRule')[0], 'spec', 'groups');

let folder: string;
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'rackwright-rules-'));
  await writeFile(join(folder, 'rules.yaml'), stringify({ groups }));
});
afterAll(() => rm(folder, { recursive: true }));

async function promtool(command: string, text: string): Promise<string> {
  await writeFile(join(folder, 'input.yaml'), text);
  const { stdout } = await promisify(execFile)('promtool', [...command.split(' '), 'input.yaml'], { cwd: folder });
  return stdout;
}

/** For each alert: a series, its healthy value and a value that must fire. `1+1` rises by one every minute. */
const cases: readonly (readonly [alert: string, series: string, healthy: string, failing: string])[] = [
  ['LinstorControllerDown', 'up{job="linstor-controller"}', '1', '0'],
  ['LinstorSatelliteOffline', 'linstor_node_state{nodetype="SATELLITE"}', '2', '0'],
  ['StoragePoolFilling', 'linstor_storage_pool_capacity_free_bytes{driver="LVM_THIN"}', '21', '19'],
  ['StoragePoolFull', 'linstor_storage_pool_capacity_free_bytes{driver="LVM_THIN"}', '6', '4'],
  ['DrbdQuorumLost', 'drbd_device_quorum', '1', '0'],
  ['DrbdDiskLost', 'drbd_device_unintentionaldiskless', '0', '1'],
  ['DrbdDisconnected', 'drbd_connection_state{drbd_connection_state="StandAlone"}', '0', '1'],
  ['DrbdReplicaOutdated', 'drbd_device_state{drbd_device_state="Inconsistent"}', '0', '1'],
  ['CiliumNodesUnreachable', 'cilium_node_health_connectivity_status{type="node",status="unreachable"}', '0', '1'],
  ['CiliumMapFilling', 'cilium_bpf_map_pressure', '0.5', '0.95'],
  ['FluxDown', 'up{job="flux"}', '1', '0'],
  ['FluxNotReady', 'gotk_resource_info{ready="False"}', '_', '1'],
  ['CertificateExpiring', 'certmanager_certificate_expiration_timestamp_seconds', '900000', '86400'],
  ['AlertDeliveryFailing', 'alertmanager_notifications_failed_total', '3', '1+1'],
  ['RackwrightAgentDown', 'up{job="rackwright"}', '1', '0'],
  ['RackwrightCriticalProblem', 'rackwright_problems{severity="critical"}', '0', '1'],
  ['RackwrightProblem', 'rackwright_problems{severity="warning"}', '0', '1'],
  ['PostgresDown', 'cnpg_collector_up', '1', '0'],
  ['PostgresReplicationLag', 'cnpg_pg_replication_lag', '1', '600'],
  ['PostgresArchivingFailing', 'cnpg_pg_stat_archiver_last_failed_time', '-1', '200'],
  ['MariadbDown', 'mysql_up', '1', '0'],
  ['MariadbReplicationStopped', 'mysql_slave_status_slave_sql_running', '1', '0'],
  ['RedisDown', 'redis_up', '1', '0'],
  ['RedisReplicaDisconnected', 'redis_master_link_up', '1', '0'],
  ['ClickhouseDown', 'chi_clickhouse_metric_fetch_errors{fetch_type="system.metrics"}', '0', '1'],
  ['ClickhouseReadOnly', 'chi_clickhouse_metric_ReadonlyReplica', '0', '1'],
  ['KafkaPartitionsOffline', 'kafka_controller_kafkacontroller_offlinepartitionscount', '0', '1'],
  ['KafkaUnderReplicated', 'kafka_server_replicamanager_underreplicatedpartitions', '0', '1'],
  ['RabbitmqPublishersBlocked', 'rabbitmq_alarms_free_disk_space_watermark', '0', '1'],
  ['NatsSlowConsumers', 'nats_varz_slow_consumers', '3', '1+1'],
  ['BalancerWithoutTargets', 'haproxy_backend_active_servers{proxy="targets"}', '2', '0'],
  ['TenantEtcdWithoutLeader', 'etcd_server_has_leader{job="tenant-datastore"}', '1', '0'],
];

/** The series that some rules compare with. */
const references = [
  'linstor_storage_pool_capacity_total_bytes{driver="LVM_THIN"}',
  'certmanager_certificate_renewal_timestamp_seconds',
  'cnpg_pg_stat_archiver_last_archived_time',
].map((series) => ({ series, values: '100+0x70' }));

const scenario = (alert: string, series: string, value: string, fires: boolean) => ({
  interval: '1m',
  input_series: [
    ...references,
    { series, values: value === '_' ? value : `${value}${value.includes('+') ? '' : '+0'}x70` },
  ],
  promql_expr_test: [
    {
      expr: `count(ALERTS{alertname="${alert}",alertstate="firing"})`,
      eval_time: '70m',
      exp_samples: fires ? [{ labels: '{}', value: 1 }] : [],
    },
  ],
});

describe('real promtool', () => {
  it('fires each alert for a failing series, and not for a healthy one', async () => {
    const alerts = groups.flatMap((group) => digList(group, 'rules')).map((rule) => dig(rule, 'alert'));
    expect(new Set(cases.map(([alert]) => alert))).toEqual(new Set(alerts));
    const tests = cases.flatMap(([alert, series, healthy, failing]) => [
      scenario(alert, series, healthy, false),
      scenario(alert, series, failing, true),
    ]);
    const input = { rule_files: ['rules.yaml'], evaluation_interval: '2m', tests };
    expect(await promtool('test rules', stringify(input, { aliasDuplicateObjects: false }))).toContain('SUCCESS');
  });

  it('parses the query of every dashboard panel', async () => {
    const panels = of('GrafanaDashboard').flatMap((one) =>
      digList(JSON.parse(digText(one, 'spec', 'json') ?? '{}'), 'panels'),
    );
    const rules = panels.map((panel, at) => ({
      record: `panel_${at}`,
      expr: dig(digList(panel, 'targets')[0], 'expr'),
    }));
    expect(rules.length).toBeGreaterThan(100);
    expect(await promtool('check rules', stringify({ groups: [{ name: 'panels', rules }] }))).toContain(
      `${rules.length} rules`,
    );
  });

  it('accepts the config of the control plane scraper', async () => {
    const config = digText(
      of('DaemonSet')[0],
      'spec',
      'template',
      'metadata',
      'annotations',
      'rackwright.dev/settings',
    );
    expect(config).toContain('kube-etcd');
    expect(await promtool('check config --syntax-only', config ?? '')).toContain('SUCCESS');
  });
});
