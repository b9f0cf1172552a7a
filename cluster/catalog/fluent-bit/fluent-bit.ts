import type { Component } from '../component.ts';

export const fluentBit: Component = {
  id: 'fluent-bit',
  title: 'Fluent Bit',
  purpose: 'ships pod logs to Loki',
  license: 'Apache-2.0',
  chart: {
    repository: 'https://fluent.github.io/helm-charts',
    name: 'fluent-bit',
    version: '0.48.9',
    digest: 'bbc6500b93ab4dca44872d6ab9fb0ac6b84409202c952a6802b62ef03c5e6dc8',
  },
  namespace: { name: 'fluent-bit', privileged: true },
  values: ({ dnsDomain }) => ({
    // Also collects logs on control planes that run no workloads.
    tolerations: [{ operator: 'Exists' }],
    config: {
      outputs: [
        '[OUTPUT]',
        '    Name loki',
        '    Match kube.*',
        `    Host loki-gateway.loki.svc.${dnsDomain}`,
        '    Port 80',
        "    Labels job=fluent-bit, namespace=$kubernetes['namespace_name'], pod=$kubernetes['pod_name'], container=$kubernetes['container_name']",
        '    Auto_Kubernetes_Labels On',
        '',
      ].join('\n'),
    },
  }),
  needs: ['loki'],
  images: ['cr.fluentbit.io/fluent/fluent-bit:3.2.8', 'busybox:latest'],
};
