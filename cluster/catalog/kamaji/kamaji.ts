import type { Component, HelmValues } from '../component.ts';
import type { PlatformFacts } from '../platform-facts.ts';

/** Later releases fix vulnerabilities only in SQL and shared datastores. Here each cluster has its own etcd. */
const version = '26.3.6-edge';

const valuesAt =
  (tag: string) =>
  ({ replicas }: PlatformFacts): HelmValues => ({
    replicaCount: replicas(2),
    // The chart defaults to `latest` at every tag.
    image: { tag, pullPolicy: 'IfNotPresent' },
    // Each cluster has its own etcd, run by the etcd operator.
    'kamaji-etcd': { deploy: false },
    defaultDatastoreName: '',
    telemetry: { disabled: true },
    // It is OOM-killed with the chart's limit of 100Mi.
    resources: { limits: { memory: '512Mi' } },
  });

export const kamaji: Component = {
  id: 'kamaji',
  title: 'Kamaji',
  purpose: 'runs the control planes of tenant clusters as pods',
  license: 'Apache-2.0',
  kubernetes: { min: '1.21' },
  note: 'For a mirror, package its chart with `--version`.',
  // From git, because its Helm repository keeps changing the chart under a single version.
  chart: {
    repository: 'https://github.com/clastix/kamaji',
    folder: 'charts/kamaji',
    name: 'kamaji',
    version,
    commit: 'e51909fae3f5221b14c83413aaa5df07b64d3336',
  },
  namespace: { name: 'kamaji-system' },
  values: valuesAt(version),
  atVersion: (tag) => ({ values: valuesAt(tag) }),
  needs: ['cert-manager'],
  images: [`clastix/kamaji:${version}`],
  isRetained: true,
};
