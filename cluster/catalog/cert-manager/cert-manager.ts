import type { Component } from '../component.ts';
import { memoryBounds } from '../memory-bounds.ts';

/** The ClusterIssuer that issues the webhook certificates of other components. */
export const selfSigned = { name: 'selfsigned', kind: 'ClusterIssuer' };

export const certManager: Component = {
  id: 'cert-manager',
  title: 'cert-manager',
  purpose: 'issues certificates for webhooks and Services',
  license: 'Apache-2.0',
  kubernetes: { min: '1.33', max: '1.36' },
  chart: {
    repository: 'https://charts.jetstack.io',
    name: 'cert-manager',
    version: 'v1.21.1',
    digest: 'c27101f3f3e2349fb4a9e704316105bf7b52ad73b8c8257d3498ef7f2f6a4adc',
  },
  namespace: { name: 'cert-manager' },
  values: () => ({
    crds: { enabled: true, keep: true },
    // The chart's default is also the kubelet's port, so a Service that routes to a node would reach the kubelet.
    webhook: { securePort: 10260, resources: memoryBounds('32Mi', '512Mi') },
    resources: memoryBounds('64Mi', '2Gi'),
    cainjector: { resources: memoryBounds('64Mi', '2Gi') },
  }),
  config: () => [
    {
      apiVersion: 'cert-manager.io/v1',
      kind: selfSigned.kind,
      metadata: { name: selfSigned.name },
      spec: { selfSigned: {} },
    },
  ],
  ready: [{ apiVersion: 'cert-manager.io/v1', kind: selfSigned.kind, condition: 'Ready' }],
  needs: ['network'],
  images: [
    'quay.io/jetstack/cert-manager-acmesolver:v1.21.1',
    'quay.io/jetstack/cert-manager-cainjector:v1.21.1',
    'quay.io/jetstack/cert-manager-controller:v1.21.1',
    'quay.io/jetstack/cert-manager-startupapicheck:v1.21.1',
    'quay.io/jetstack/cert-manager-webhook:v1.21.1',
  ],
  isRetained: true,
};
