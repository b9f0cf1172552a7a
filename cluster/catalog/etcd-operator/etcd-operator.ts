import type { Component } from '../component.ts';

export const etcdOperator: Component = {
  id: 'etcd-operator',
  title: 'etcd operator',
  purpose: 'runs an etcd for each tenant cluster',
  license: 'Apache-2.0',
  kubernetes: { min: '1.29' },
  chart: { repository: 'oci://ghcr.io/cozystack/charts', name: 'etcd-operator', version: '0.5.4' },
  namespace: { name: 'etcd-operator' },
  // It uses about 250Mi, and the chart's limit is 128Mi.
  values: () => ({ manager: { resources: { limits: { memory: '512Mi' } } } }),
  needs: ['cert-manager'],
  after: ['vertical-pod-autoscaler'],
  images: ['ghcr.io/cozystack/etcd-operator:v0.5.4', 'ghcr.io/kube-rbac-proxy/kube-rbac-proxy:v0.22.0'],
  isRetained: true,
};
