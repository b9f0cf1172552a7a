import type { Component } from '../component.ts';
import { memoryBounds } from '../memory-bounds.ts';

/** The ClusterIssuer that issues the webhook certificates of other components. */
export const selfSigned = { name: 'selfsigned', kind: 'ClusterIssuer' };

export const certManager: Component = {
  id: 'cert-manager',
  title: 'cert-manager',
  purpose: 'issues certificates for webhooks and Services',
  license: 'Apache-2.0',
  chart: {
    repository: 'https://charts.jetstack.io',
    name: 'cert-manager',
    version: 'v1.20.2',
    digest: 'd2a50bd44a09d838c2576a8f3dfca1524597c7393cf8d82ab3ec8a465b9eeb79',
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
    'quay.io/jetstack/cert-manager-acmesolver:v1.20.2',
    'quay.io/jetstack/cert-manager-cainjector:v1.20.2',
    'quay.io/jetstack/cert-manager-controller:v1.20.2',
    'quay.io/jetstack/cert-manager-startupapicheck:v1.20.2',
    'quay.io/jetstack/cert-manager-webhook:v1.20.2',
  ],
  isRetained: true,
};
