import type { Component } from '../component.ts';

const namespace = 'example';

/**
 * A template to copy; no platform includes it. Remove the keys that you do not need. `component.ts` documents all keys.
 */
export const template: Component = {
  id: 'template',
  title: 'Example',
  purpose: 'what it provides to the operator',
  license: 'Apache-2.0',
  // The digest is listed next to the version in the repository's index.yaml.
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
  isRetained: true,
};
