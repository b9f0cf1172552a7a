import type { Component } from '../component.ts';

export const nodeExporter: Component = {
  id: 'node-exporter',
  title: 'Node exporter',
  purpose: 'disk, memory and network metrics of the machines',
  license: 'Apache-2.0',
  chart: {
    repository: 'https://prometheus-community.github.io/helm-charts',
    name: 'prometheus-node-exporter',
    version: '4.56.1',
  },
  namespace: { name: 'node-exporter', privileged: true },
  needs: ['network'],
  images: ['quay.io/prometheus/node-exporter:v1.12.1'],
};
