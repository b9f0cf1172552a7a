import type { Component } from '../component.ts';
import { fluxStateValues } from './flux-state.ts';

export const kubeStateMetrics: Component = {
  id: 'kube-state-metrics',
  title: 'kube-state-metrics',
  purpose: 'metrics on the state of Kubernetes objects',
  license: 'Apache-2.0',
  chart: {
    repository: 'https://prometheus-community.github.io/helm-charts',
    name: 'kube-state-metrics',
    version: '8.4.0',
  },
  namespace: { name: 'kube-state-metrics' },
  values: ({ has }) => (has('monitoring') ? fluxStateValues : {}),
  needs: ['network'],
  images: ['registry.k8s.io/kube-state-metrics/kube-state-metrics:v2.20.0'],
};
