import type { Component } from '../component.ts';

export const postgresOperator: Component = {
  id: 'postgres-operator',
  title: 'PostgreSQL (CloudNativePG)',
  purpose: 'operator for PostgreSQL clusters',
  license: 'Apache-2.0',
  kubernetes: { min: '1.34', max: '1.36' },
  // Upstream gives only the month.
  endOfLife: '2026-12-31',
  chart: {
    repository: 'https://cloudnative-pg.github.io/charts',
    name: 'cloudnative-pg',
    version: '0.29.0',
    digest: '668e065ff53508d58238788fd35b355a925060843629a951df0e6a9362e6d32f',
  },
  namespace: { name: 'cnpg-system' },
  values: ({ has }) => (has('monitoring') ? { monitoring: { grafanaDashboard: { create: true } } } : {}),
  needs: ['cert-manager'],
  images: ['ghcr.io/cloudnative-pg/cloudnative-pg:1.30.0'],
  isRetained: true,
};
