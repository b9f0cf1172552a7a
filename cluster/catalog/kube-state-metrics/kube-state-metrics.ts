import type { Component } from '../component.ts';

export const kubeStateMetrics: Component = {
  id: 'kube-state-metrics',
  title: 'kube-state-metrics',
  purpose: 'metrics on the state of Kubernetes objects',
  license: 'Apache-2.0',
  chart: {
    repository: 'https://prometheus-community.github.io/helm-charts',
    name: 'kube-state-metrics',
    version: '5.30.1',
    digest: 'eedec8c7693620f316d993fc0d60e8308cdae6b3ebce9cbb8b7173d1e50c0704',
  },
  namespace: { name: 'kube-state-metrics' },
  needs: ['network'],
  images: ['registry.k8s.io/kube-state-metrics/kube-state-metrics:v2.15.0'],
};
