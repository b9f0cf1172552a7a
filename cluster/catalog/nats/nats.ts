import type { Chart, Component } from '../component.ts';

export const natsChart: Chart = {
  repository: 'https://nats-io.github.io/k8s/helm/charts',
  name: 'nats',
  version: '1.3.16',
  digest: '65cfd9be5b3867d0a1a1fa2cc8ab4e77e2a231fb96d2f9510e3156805d8c8365',
};

export const nats: Component = {
  id: 'nats',
  title: 'NATS',
  purpose: 'messaging, with JetStream persistence',
  license: 'Apache-2.0',
  chart: natsChart,
  namespace: { name: 'nats' },
  values: ({ dnsDomain, voters }) => ({
    config: {
      // The cluster domain has no effect without useFQDN.
      cluster: {
        enabled: voters > 1,
        replicas: voters,
        routeURLs: { useFQDN: true, k8sClusterDomain: dnsDomain },
      },
      // JetStream replicates its own data.
      jetstream: { enabled: true, fileStore: { pvc: { size: '10Gi', storageClassName: 'local' } } },
    },
  }),
  needs: ['storage'],
  images: ['nats:2.11.10-alpine', 'natsio/nats-box:0.19.2', 'natsio/nats-server-config-reloader:0.20.1'],
  isRetained: true,
};
