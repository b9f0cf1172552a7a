import type { Component } from '../component.ts';

export const postgresOperator: Component = {
  id: 'postgres-operator',
  title: 'PostgreSQL (CloudNativePG)',
  purpose: 'operator for PostgreSQL clusters',
  license: 'Apache-2.0',
  chart: {
    repository: 'https://cloudnative-pg.github.io/charts',
    name: 'cloudnative-pg',
    version: '0.27.1',
    digest: '67d7189f93219d355630ff7690169121cf606e67ac84abe05c53f88788de9d49',
  },
  namespace: { name: 'cnpg-system' },
  needs: ['cert-manager'],
  images: ['ghcr.io/cloudnative-pg/cloudnative-pg:1.28.1'],
  isKept: true,
};
