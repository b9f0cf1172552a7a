import type { KubeObject } from '../../../kube/kube-object.ts';
import { backupJobs, backupRules } from '../../backups/backup-jobs.ts';
import { clickhouseBackup, rcloneImage } from '../../backups/clickhouse-backup.ts';
import { unquoted } from '../../chart/template-text.ts';
import { externalRule, ifExternal } from '../../optional-access.ts';
import { claimOf, onePodPerNode, podResources } from '../../pod-resources.ts';
import { defineService, type ServiceInstance } from '../../service-kind.ts';
import { clickhouseUsers } from '../../users/clickhouse-users.ts';
import { userSecrets, usersRule } from '../../users/service-users.ts';
import { amount } from '../../values/amount.ts';
import { fixed, growOnly } from '../../values/change-rule.ts';
import { cpuRule, quorumReplicaCountRule, replicaCountRule } from '../../values/value-rule.ts';
import { releaseImage, releaseImages, versionRule } from '../../values/version-rule.ts';

const images = { server: 'clickhouse/clickhouse-server', keeper: 'clickhouse/clickhouse-keeper' };
const releases = [
  { series: 'v25.3', tag: '25.3', endOfLife: '2026-03-20' },
  { series: 'v26.3', tag: '26.3', endOfLife: '2027-03-26' },
];

export const clickhouse = defineService({
  id: 'clickhouse',
  purpose: 'ClickHouse with one shard and ClickHouse Keeper',
  needs: ['clickhouse-operator', 'storage'],
  values: {
    version: versionRule(releases, 'v25.3'),
    replicas: replicaCountRule(2),
    keepers: fixed(quorumReplicaCountRule, 'the operator does not change the members of a running Keeper one by one'),
    size: growOnly(amount('10Gi', '1Gi')),
    cpu: cpuRule('1'),
    memory: amount('4Gi', '2Gi'),
    users: usersRule,
    external: externalRule,
    ...backupRules,
  },
  objects: (instance) => {
    const { name, namespace, values, facts } = instance;
    const replicas = unquoted(values.replicas);
    const image = releaseImage(images.server, releases, facts.pins);
    const server: KubeObject = {
      apiVersion: 'clickhouse.altinity.com/v1',
      kind: 'ClickHouseInstallation',
      metadata: { name, namespace },
      spec: {
        namespaceDomainPattern: `%s.svc.${facts.dnsDomain}`,
        configuration: {
          clusters: [{ name: 'main', layout: { shardsCount: 1, replicasCount: replicas } }],
          users: {
            'app/password': { valueFrom: { secretKeyRef: { name: passwordOf(name), key: 'password' } } },
            'app/networks/ip': '::/0',
            ...clickhouseUsers(name),
          },
          zookeeper: { nodes: keeperNodes(instance) },
        },
        ...podsOf(name, 'clickhouse', image, values),
      },
    };
    return [
      server,
      keeperOf(instance),
      userSecrets(name, namespace),
      ...ifExternal({ name, namespace, pods: { 'clickhouse.altinity.com/chi': name } }, 8123, 9000),
      ...backupJobs(name, namespace, clickhouseBackup(name, image, passwordOf(name))),
    ];
  },
  ready: [
    { apiVersion: 'clickhouse.altinity.com/v1', kind: 'ClickHouseInstallation' },
    { apiVersion: 'clickhouse-keeper.altinity.com/v1', kind: 'ClickHouseKeeperInstallation' },
  ].map((kind) => ({ ...kind, field: 'status.status', is: 'Completed' })),
  images: [...Object.values(images).flatMap((repository) => releaseImages(repository, releases)), rcloneImage],
  access: ({ name }) => `at clickhouse-${name}:8123 and 9000, as app with the Secret ${passwordOf(name)}`,
  secret: ({ name }) => passwordOf(name),
});

const passwordOf = (name: string) => `${name}-password`;

/** ClickHouse Keeper, which coordinates the replicas. */
const keeperOf = ({ name, namespace, values, facts }: ServiceInstance<'keepers'>): KubeObject => ({
  apiVersion: 'clickhouse-keeper.altinity.com/v1',
  kind: 'ClickHouseKeeperInstallation',
  metadata: { name: `${name}-keeper`, namespace },
  spec: {
    namespaceDomainPattern: `%s.svc.${facts.dnsDomain}`,
    configuration: { clusters: [{ name: 'all', layout: { replicasCount: unquoted(values.keepers) } }] },
    ...podsOf(`${name}-keeper`, 'clickhouse-keeper', releaseImage(images.keeper, releases, facts.pins), {
      cpu: '100m',
      memory: '512Mi',
      size: '1Gi',
    }),
  },
});

/** The operator creates a Service for each keeper. */
function keeperNodes({ name, namespace, facts }: ServiceInstance<'keepers'>) {
  const host = `chk-${name}-keeper-all-0-{{ . }}.${namespace}.svc.${facts.dnsDomain}`;
  return unquoted(`[{{ range until (int .Values.keepers) }}{ host: ${host}, port: 2181 }, {{ end }}]`);
}

/** The pod and volume templates, shared by servers and keepers. */
function podsOf(name: string, container: string, image: string, resources: Record<'cpu' | 'memory' | 'size', string>) {
  const labels = { 'app.kubernetes.io/instance': name };
  return {
    defaults: { templates: { podTemplate: 'main', dataVolumeClaimTemplate: 'data' } },
    templates: {
      podTemplates: [
        {
          name: 'main',
          metadata: { labels },
          spec: {
            affinity: onePodPerNode(labels),
            // Both images write as this group.
            securityContext: { fsGroup: 101 },
            containers: [{ name: container, image, resources: podResources(resources) }],
          },
        },
      ],
      // Replicated storage, because ClickHouse replicates only the tables that opt in.
      volumeClaimTemplates: [{ name: 'data', reclaimPolicy: 'Retain', spec: claimOf(resources.size, 'replicated') }],
    },
  };
}
