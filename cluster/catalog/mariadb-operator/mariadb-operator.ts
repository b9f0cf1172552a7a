import { selfSigned } from '../cert-manager/cert-manager.ts';
import type { Component } from '../component.ts';

export const mariadbOperator: Component = {
  id: 'mariadb-operator',
  title: 'MariaDB operator',
  purpose: 'operator for MariaDB (MySQL) servers',
  license: 'MIT',
  chart: {
    repository: 'https://helm.mariadb.com/mariadb-operator',
    name: 'mariadb-operator',
    version: '25.10.2',
    digest: '2f7cbc523dca8b8ea9a9302795647c110c5d07e2b2293d7c376861d1090d9bd4',
  },
  namespace: { name: 'mariadb-system' },
  values: ({ dnsDomain }) => ({
    clusterName: dnsDomain,
    crds: { enabled: true },
    webhook: { cert: { certManager: { enabled: true, issuerRef: selfSigned } } },
  }),
  needs: ['cert-manager'],
  images: ['docker-registry3.mariadb.com/mariadb-operator/mariadb-operator:25.10.2'],
  isRetained: true,
};
