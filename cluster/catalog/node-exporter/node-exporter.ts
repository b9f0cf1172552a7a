import type { Component } from '../component.ts';

export const nodeExporter: Component = {
  id: 'node-exporter',
  title: 'Node exporter',
  purpose: 'disk, memory and network metrics of the machines',
  license: 'Apache-2.0',
  chart: {
    repository: 'https://prometheus-community.github.io/helm-charts',
    name: 'prometheus-node-exporter',
    version: '4.44.1',
    digest: '49e2bf5f14f1087fcdf59f06fca1c387e77206c2a7ec8b88940be685930363c0',
  },
  namespace: { name: 'node-exporter', privileged: true },
  needs: ['network'],
  images: ['quay.io/prometheus/node-exporter:v1.9.0'],
};
