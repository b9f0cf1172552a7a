import type { Component, HelmValues } from '../component.ts';
import { spotahome } from './spotahome.ts';

const group = 'platform';
const tag = 'v3.3.5';

/** The operator reconciles only a RedisFailover with these labels. */
export const redisFailoverLabels = { 'redis-failover.freshworks.com/operator-group': group };

/** The chart's default tag is not that of its release, and the operator exits without a group. */
const valuesAt = (tag: string): HelmValues => ({
  image: { tag },
  extraEnvVars: [{ name: 'OPERATOR_GROUP_ID', value: group }],
});

export const redisOperator: Component = {
  id: 'redis-operator',
  title: 'Redis operator (Freshworks)',
  purpose: 'operator for Redis with failover',
  license: 'Apache-2.0',
  kubernetes: { min: '1.21' },
  chart: {
    repository: 'oci://ghcr.io/freshworks-oss/charts',
    name: 'redis-operator',
    version: '3.3.5',
    skipsDefinitions: true,
  },
  // The CRD must stay in this layer, although the chart has one too. Flux would otherwise prune it, and every Redis.
  manifest: {
    url: 'https://raw.githubusercontent.com/freshworks-oss/redis-operator/7bf309bf0030423c18d707fac3000e39d2f139e6/manifests/databases.spotahome.com_redisfailovers.yaml',
    version: tag,
    digest: '53d94d68d53b5039cbe0df394b76fcc4fc8ef45005ff87c1dd1e75fe52499f2f',
  },
  namespace: { name: 'redis-operator' },
  values: () => valuesAt(tag),
  atVersion: (version) => (version === spotahome.chart.version ? spotahome : { values: () => valuesAt(`v${version}`) }),
  needs: ['network'],
  images: [`ghcr.io/freshworks-oss/redis-operator:${tag}`],
  isRetained: true,
};
