import type { Chart, Component } from '../component.ts';

export const natsChart: Chart = {
  repository: 'https://nats-io.github.io/k8s/helm/charts',
  name: 'nats',
  version: '2.12.11',
  digest: '95618c8609f4b0d98cc227a2b853c95104c94588e280098dab75ec51121a788b',
};

const tag = '2.12.15-alpine';

/** The sidecar that reloads the config of each server. */
export const natsReloader = 'natsio/nats-server-config-reloader:0.23.0';

export const nats: Component = {
  id: 'nats',
  title: 'NATS',
  purpose: 'messaging, with JetStream persistence',
  license: 'Apache-2.0',
  chart: natsChart,
  namespace: { name: 'nats' },
  values: ({ dnsDomain, voters }) => ({
    container: { image: { tag } },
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
  images: [`nats:${tag}`, 'natsio/nats-box:0.19.7', natsReloader],
  isRetained: true,
};
