import type { Component } from '../component.ts';

export const verticalPodAutoscaler: Component = {
  id: 'vertical-pod-autoscaler',
  title: 'Vertical Pod Autoscaler',
  purpose: 'adjusts pod requests to actual usage',
  license: 'Apache-2.0',
  kubernetes: { min: '1.24' },
  chart: {
    repository: 'https://cowboysysop.github.io/charts',
    name: 'vertical-pod-autoscaler',
    version: '11.1.1',
    digest: 'fbef3ad036f59dc3cf9fc361cb92fae0564aa11f335f59b8b9e878dc490a4970',
  },
  // The chart would install the CRDs with a Job whose image is unmaintained.
  manifest: {
    url: 'https://raw.githubusercontent.com/kubernetes/autoscaler/a8ca31655b37214a6038a3e2a53b4c6d81ba21f5/vertical-pod-autoscaler/deploy/vpa-v1-crd-gen.yaml',
    version: '1.5.1',
    digest: '893b556b1a92c38ac417369c61abe2dadea7dec3661b3c74a450b6e540287064',
  },
  namespace: { name: 'vertical-pod-autoscaler' },
  values: () => ({ crds: { enabled: false } }),
  needs: ['network'],
  after: ['metrics-server', 'cert-manager'],
  images: [
    'registry.k8s.io/autoscaling/vpa-admission-controller:1.5.1',
    'registry.k8s.io/autoscaling/vpa-recommender:1.5.1',
    'registry.k8s.io/autoscaling/vpa-updater:1.5.1',
  ],
};
