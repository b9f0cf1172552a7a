import type { Component } from '../component.ts';

/** A regular expression for the cluster DNS names of the ClickHouse hosts that may connect to each other. */
const hostsIn = (dnsDomain: string) =>
  String.raw`(chi-{chi}-[^.]+\d+-\d+|clickhouse\-{chi})\.{namespace}\.svc\.${dnsDomain.replaceAll('.', String.raw`\.`)}$`;

export const clickhouseOperator: Component = {
  id: 'clickhouse-operator',
  title: 'ClickHouse operator (Altinity)',
  purpose: 'operator for ClickHouse clusters',
  license: 'Apache-2.0',
  kubernetes: { min: '1.19' },
  chart: {
    repository: 'https://docs.altinity.com/clickhouse-operator',
    name: 'altinity-clickhouse-operator',
    version: '0.25.2',
    digest: '1c3e7c233c697143ae098d7109e4e49be4a9e109f1f688aceed7e0736984da0c',
  },
  namespace: { name: 'clickhouse-operator' },
  values: ({ dnsDomain, has }) => ({
    ...(has('monitoring') ? { dashboards: { enabled: true } } : {}),
    configs: {
      files: {
        'config.yaml': {
          // Watch all namespaces.
          watch: { namespaces: ['.*'] },
          clickhouse: { configuration: { network: { hostRegexpTemplate: hostsIn(dnsDomain) } } },
        },
      },
    },
  }),
  needs: ['network'],
  images: ['altinity/clickhouse-operator:0.25.2', 'altinity/metrics-exporter:0.25.2'],
  isRetained: true,
};
