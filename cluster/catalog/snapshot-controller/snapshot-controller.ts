import type { Component } from '../component.ts';
import { memoryBounds } from '../memory-bounds.ts';

/** The chart's default, 8.0, is no longer supported. The volume snapshot CRDs have not changed since. */
const tag = 'v8.6.0';

export const snapshotController: Component = {
  id: 'snapshot-controller',
  title: 'Snapshot controller',
  purpose: 'CSI volume snapshots',
  license: 'Apache-2.0',
  kubernetes: { min: '1.25' },
  // Later charts no longer serve the stored version of the group snapshot CRDs, so they cannot be installed over this one.
  chart: {
    repository: 'https://piraeus.io/helm-charts',
    name: 'snapshot-controller',
    version: '3.0.5',
    digest: '0d9ca252daeac7423c84d1e321073ac148fc83cb77d7699c64ad613d9213ea8a',
  },
  namespace: { name: 'snapshot-controller' },
  values: ({ replicas }) => ({
    controller: { replicaCount: replicas(2), image: { tag }, resources: memoryBounds('32Mi', '512Mi') },
    // Upstream has replaced it with validation rules in the CRDs.
    webhook: { enabled: false },
  }),
  needs: ['cert-manager'],
  images: [`registry.k8s.io/sig-storage/snapshot-controller:${tag}`],
  isRetained: true,
};
