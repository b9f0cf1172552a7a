import { selfSigned } from '../cert-manager/cert-manager.ts';
import type { Component } from '../component.ts';

export const mariadbOperator: Component = {
  id: 'mariadb-operator',
  title: 'MariaDB operator',
  purpose: 'operator for MariaDB (MySQL) servers',
  license: 'MIT',
  kubernetes: { min: '1.26' },
  chart: {
    repository: 'https://helm.mariadb.com/mariadb-operator',
    name: 'mariadb-operator',
    version: '25.10.4',
    digest: 'f239701b58eb3d0b9ae49a32e6c782aed17a6021b257f84229d3dc262b5c9bb4',
  },
  namespace: { name: 'mariadb-system' },
  values: ({ dnsDomain }) => ({
    clusterName: dnsDomain,
    crds: { enabled: true },
    webhook: { cert: { certManager: { enabled: true, issuerRef: selfSigned } } },
  }),
  needs: ['cert-manager'],
  images: ['docker-registry3.mariadb.com/mariadb-operator/mariadb-operator:25.10.4'],
  isRetained: true,
};
