import type { Component } from '../component.ts';

/**
 * The gate that opens once volumes can be provisioned. Its test PVC is kept, so the gate closes again if that is no
 * longer Bound.
 */
export const storage: Component = {
  id: 'storage',
  title: 'Storage ready',
  purpose: 'gate: a volume can be provisioned',
  objects: () => [
    {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: 'storage-is-ready', namespace: 'flux-system' },
      spec: {
        storageClassName: 'replicated',
        accessModes: ['ReadWriteOnce'],
        resources: { requests: { storage: '16Mi' } },
      },
    },
  ],
  images: [],
  minutes: 5,
};
