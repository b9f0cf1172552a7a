import type { Component } from '../component.ts';

const version = '26.3.6-edge';

export const kamaji: Component = {
  id: 'kamaji',
  title: 'Kamaji',
  purpose: 'runs the control planes of tenant clusters as pods',
  license: 'Apache-2.0',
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
  values: ({ replicas }) => ({
    replicaCount: replicas(2),
    // The chart defaults to `latest` at every tag.
    image: { tag: version, pullPolicy: 'IfNotPresent' },
    // Each cluster has its own etcd, run by the etcd operator.
    'kamaji-etcd': { deploy: false },
    defaultDatastoreName: '',
    telemetry: { disabled: true },
    // It is OOM-killed with the chart's limit of 100Mi.
    resources: { limits: { memory: '512Mi' } },
  }),
  needs: ['cert-manager'],
  images: [`clastix/kamaji:${version}`],
  isRetained: true,
};
