import { redisFailoverLabels } from '../../../catalog/redis-operator/redis-operator.ts';
import { unquoted } from '../../chart/template-text.ts';
import { externalRule, ifExternal } from '../../optional-access.ts';
import { claimOf, podResources } from '../../pod-resources.ts';
import { defineService } from '../../service-kind.ts';
import { exporterResources, metricsRule, withMetrics } from '../../service-metrics.ts';
import { amount } from '../../values/amount.ts';
import { growOnly } from '../../values/change-rule.ts';
import { cpuRule, quorumReplicaCountRule, replicaCountRule, storageClassRule } from '../../values/value-rule.ts';
import { releaseImage, releaseImages, versionRule } from '../../values/version-rule.ts';

const repository = 'redis';
const exporter = 'oliver006/redis_exporter:v1.89.0';
const releases = [
  { series: 'v6.2', tag: '6.2.24-alpine', endOfLife: '2027-04-01' },
  { series: 'v7.2', tag: '7.2.16-alpine', endOfLife: '2029-12-01' },
  { series: 'v8.2', tag: '8.2.9-alpine', endOfLife: '2030-09-01' },
];

export const redis = defineService({
  id: 'redis',
  purpose: 'Redis with Sentinel failover',
  needs: ['redis-operator', 'storage'],
  values: {
    version: versionRule(releases, 'v6.2'),
    replicas: replicaCountRule(2),
    sentinels: quorumReplicaCountRule,
    size: growOnly(amount('1Gi', '1Gi')),
    volumes: storageClassRule('replicas'),
    cpu: cpuRule('100m'),
    memory: amount('256Mi', '64Mi'),
    metrics: metricsRule,
    external: externalRule,
  },
  objects: ({ name, namespace, values, facts }) => {
    const replicas = unquoted(values.replicas);
    const image = releaseImage(repository, releases, facts.pins);
    return [
      {
        apiVersion: 'databases.spotahome.com/v1',
        kind: 'RedisFailover',
        metadata: { name, namespace, labels: redisFailoverLabels },
        spec: {
          sentinel: {
            image,
            replicas: unquoted(values.sentinels),
            resources: podResources({ cpu: '50m', memory: '64Mi' }),
          },
          redis: {
            image,
            replicas,
            resources: podResources(values),
            ...withMetrics(facts, { exporter: { enabled: true, image: exporter, resources: exporterResources } }),
            storage: {
              keepAfterDeletion: true,
              persistentVolumeClaim: {
                metadata: { name: 'data' },
                spec: claimOf(values.size, values.volumes),
              },
            },
          },
          auth: { secretPath: passwordOf(name) },
        },
      },
      ...ifExternal(
        { name, namespace, pods: { 'app.kubernetes.io/name': name, 'redisfailovers-role': 'master' } },
        6379,
      ),
    ];
  },
  // A RedisFailover has no status.
  watches: ({ name, namespace }) => [
    { apiVersion: 'apps/v1', kind: 'StatefulSet', name: `rfr-${name}`, namespace },
    { apiVersion: 'apps/v1', kind: 'Deployment', name: `rfs-${name}`, namespace },
  ],
  images: [...releaseImages(repository, releases), exporter],
  access: ({ name }) => `through Sentinel at rfs-${name}:26379, with the password in the Secret ${passwordOf(name)}`,
  blocksDrains: ({ values }) => values.replicas === '1' || values.sentinels === '1',
  secret: ({ name }) => passwordOf(name),
});

const passwordOf = (name: string) => `${name}-password`;
