import { selfSigned } from '../cert-manager/cert-manager.ts';
import type { Component } from '../component.ts';

export const snapshotController: Component = {
  id: 'snapshot-controller',
  title: 'Snapshot controller',
  purpose: 'CSI volume snapshots',
  license: 'Apache-2.0',
  // Later charts no longer serve the stored version of the group snapshot CRDs, so they cannot be installed over this one.
  chart: {
    repository: 'https://piraeus.io/helm-charts',
    name: 'snapshot-controller',
    version: '3.0.5',
    digest: '0d9ca252daeac7423c84d1e321073ac148fc83cb77d7699c64ad613d9213ea8a',
  },
  namespace: { name: 'snapshot-controller' },
  values: ({ replicas }) => ({
    controller: { replicaCount: replicas(2) },
    webhook: { replicaCount: replicas(2), tls: { certManagerIssuerRef: selfSigned } },
  }),
  needs: ['cert-manager'],
  images: [
    'registry.k8s.io/sig-storage/snapshot-controller:v8.0.1',
    'registry.k8s.io/sig-storage/snapshot-validation-webhook:v8.0.1',
  ],
  isRetained: true,
};
