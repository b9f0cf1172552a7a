import type { Component } from '../component.ts';
import { ferretdbImages, ferretdbObjects } from './ferretdb-objects.ts';

const namespace = 'ferretdb';

export const ferretdb: Component = {
  id: 'ferretdb',
  title: 'FerretDB',
  purpose: 'MongoDB-compatible database on PostgreSQL',
  license: 'Apache-2.0',
  namespace: { name: namespace },
  objects: ({ replicas }) =>
    ferretdbObjects({
      name: 'ferretdb',
      namespace,
      replicas: replicas(2),
      hasMultipleReplicas: replicas(2) > 1,
      storage: { size: '10Gi', storageClass: 'local' },
    }),
  ready: [{ apiVersion: 'postgresql.cnpg.io/v1', kind: 'Cluster', condition: 'Ready' }],
  needs: ['postgres-operator', 'storage'],
  images: Object.values(ferretdbImages),
  isRetained: true,
};
