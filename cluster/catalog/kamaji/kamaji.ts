import type { Component } from '../component.ts';

export const kamaji: Component = {
  id: 'kamaji',
  title: 'Kamaji',
  purpose: 'control planes of further clusters, as pods',
  license: 'Apache-2.0',
  // Its Helm repository has only a chart that goes on changing under one version.
  chart: {
    repository: 'https://github.com/clastix/kamaji',
    folder: 'charts/kamaji',
    name: 'kamaji',
    version: '26.3.6-edge',
  },
  namespace: { name: 'kamaji-system' },
  values: ({ replicas }) => ({
    replicaCount: replicas(2),
    // A cluster has an etcd of its own, which the etcd operator runs.
    'kamaji-etcd': { deploy: false },
    defaultDatastoreName: '',
    telemetry: { disabled: true },
    // It is killed for want of memory with the 100Mi of the chart.
    resources: { limits: { memory: '512Mi' } },
  }),
  needs: ['cert-manager'],
  images: ['clastix/kamaji:26.3.6-edge'],
  isKept: true,
};
