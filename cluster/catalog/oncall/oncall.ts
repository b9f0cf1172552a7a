import type { Component } from '../component.ts';
import { redisImage } from '../redis-operator/redis-image.ts';
import { redisFailoverLabels } from '../redis-operator/redis-operator.ts';
import { oncallPluginFile, oncallVersion } from './oncall-release.ts';

const namespace = 'oncall';
/** The operator must create this Secret, because secrets cannot be stored in the repository. */
const secret = 'oncall';

export const oncall: Component = {
  id: 'oncall',
  title: 'Grafana OnCall',
  purpose: 'on-call schedules and alert escalation',
  license: 'AGPL-3.0-only',
  upstream: 'archived',
  note: 'Create a Secret `oncall` in the namespace `oncall` with `secretKey`, `mirageSecretKey` and `password`, each from `openssl rand -hex 32`.',
  chart: {
    repository: 'https://grafana.github.io/helm-charts',
    name: 'oncall',
    version: '1.16.5',
    digest: '7bca60cf446d1963f403f86aa5eafe14020dc8cc9711a664c3917a7d8e437bdc',
  },
  namespace: { name: namespace },
  values: ({ dnsDomain }) => ({
    image: { tag: `v${oncallVersion}` },
    // By default the Job is deleted after 20 seconds, while Helm may still be waiting for it.
    migrate: { ttlSecondsAfterFinished: 3600 },
    base_url: `oncall-engine.${namespace}.svc.${dnsDomain}:8080`,
    // The Ingress would use base_url as its host, and a host cannot include a port.
    ingress: { enabled: false },
    // The bundled subcharts use images that are no longer published.
    'ingress-nginx': { enabled: false },
    'cert-manager': { enabled: false },
    mariadb: { enabled: false },
    rabbitmq: { enabled: false },
    redis: { enabled: false },
    grafana: { enabled: false },
    database: { type: 'postgresql' },
    broker: { type: 'redis' },
    externalPostgresql: {
      host: 'oncall-db-rw',
      db_name: 'app',
      user: 'app',
      existingSecret: 'oncall-db-app',
      passwordKey: 'password',
    },
    externalRedis: { host: 'rfrm-oncall', existingSecret: secret, passwordKey: 'password' },
    externalGrafana: { url: `http://grafana-service.grafana.svc.${dnsDomain}:3000` },
    oncall: { secrets: { existingSecret: secret, secretKey: 'secretKey', mirageSecretKey: 'mirageSecretKey' } },
  }),
  objects: ({ replicas, voters }) => [
    {
      apiVersion: 'postgresql.cnpg.io/v1',
      kind: 'Cluster',
      metadata: { name: 'oncall-db', namespace },
      spec: {
        instances: replicas(2),
        storage: { size: '10Gi', storageClass: 'local' },
        affinity: { podAntiAffinityType: 'required' },
        // With a single replica, a PodDisruptionBudget would block every drain.
        enablePDB: replicas(2) > 1,
      },
    },
    {
      apiVersion: 'databases.spotahome.com/v1',
      kind: 'RedisFailover',
      metadata: { name: 'oncall', namespace, labels: redisFailoverLabels },
      spec: {
        sentinel: { replicas: voters, image: redisImage },
        redis: { replicas: replicas(2), image: redisImage },
        auth: { secretPath: secret },
      },
    },
  ],
  ready: [{ apiVersion: 'postgresql.cnpg.io/v1', kind: 'Cluster', condition: 'Ready' }],
  watches: [{ apiVersion: 'v1', kind: 'Secret', name: secret, namespace }],
  needs: ['grafana', 'postgres-operator', 'redis-operator', 'storage'],
  images: [`grafana/oncall:v${oncallVersion}`, redisImage],
  files: ({ monitoring }) => (monitoring.oncallPlugin === undefined ? [oncallPluginFile] : []),
  minutes: 20,
  isRetained: true,
};
