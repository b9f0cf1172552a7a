import type { Component } from '../component.ts';

const namespace = 'example';

/** To be copied, and in no platform. Take out the keys that yours has no use for; `component.ts` has these and the rarer ones. */
export const template: Component = {
  id: 'template',
  title: 'Example',
  purpose: 'what an operator gets by it',
  license: 'Apache-2.0',
  // The digest stands beside the version in the index.yaml of its repository.
  chart: { repository: 'https://charts.example.org', name: 'example', version: '1.0.0', digest: '0'.repeat(64) },
  namespace: { name: namespace },
  values: ({ replicas, dnsDomain }) => ({ replicaCount: replicas(2), clusterDomain: dnsDomain }),
  config: () => [
    {
      apiVersion: 'cert-manager.io/v1',
      kind: 'Issuer',
      metadata: { name: 'example', namespace },
      spec: { selfSigned: {} },
    },
  ],
  ready: [{ apiVersion: 'cert-manager.io/v1', kind: 'Issuer', condition: 'Ready' }],
  needs: ['cert-manager'],
  after: ['metallb'],
  node: { extensions: [], config: { machine: { sysctls: { 'vm.max_map_count': '262144' } } } },
  images: ['registry.example.org/example:1.0.0'],
  isKept: true,
};
