import { redisImage as image } from '../../../catalog/redis-operator/redis-image.ts';
import { unquoted } from '../../chart/template-text.ts';
import { claimOf, podResources } from '../../pod-resources.ts';
import { defineService } from '../../service-kind.ts';
import { amount } from '../../values/amount.ts';
import { growOnly } from '../../values/change-rule.ts';
import { cpuRule, quorumReplicaCountRule, replicaCountRule, storageClassRule } from '../../values/value-rule.ts';

export const redis = defineService({
  id: 'redis',
  purpose: 'Redis with Sentinel failover',
  needs: ['redis-operator', 'storage'],
  values: {
    replicas: replicaCountRule(2),
    sentinels: quorumReplicaCountRule,
    size: growOnly(amount('1Gi', '1Gi')),
    volumes: storageClassRule('replicas'),
    cpu: cpuRule('100m'),
    memory: amount('256Mi', '64Mi'),
  },
  objects: ({ name, namespace, values }) => {
    const replicas = unquoted(values.replicas);
    return [
      {
        apiVersion: 'databases.spotahome.com/v1',
        kind: 'RedisFailover',
        metadata: { name, namespace },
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
    ];
  },
  // A RedisFailover has no status.
  watches: ({ name, namespace }) => [
    { apiVersion: 'apps/v1', kind: 'StatefulSet', name: `rfr-${name}`, namespace },
    { apiVersion: 'apps/v1', kind: 'Deployment', name: `rfs-${name}`, namespace },
  ],
  images: [image],
  access: ({ name }) => `through Sentinel at rfs-${name}:26379, with the password in the Secret ${passwordOf(name)}`,
  blocksDrains: ({ values }) => values.replicas === '1' || values.sentinels === '1',
  secret: ({ name }) => passwordOf(name),
});

const passwordOf = (name: string) => `${name}-password`;
