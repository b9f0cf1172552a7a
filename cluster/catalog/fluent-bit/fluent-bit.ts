import type { Component } from '../component.ts';

export const fluentBit: Component = {
  id: 'fluent-bit',
  title: 'Fluent Bit',
  purpose: 'ships pod logs to Loki',
  license: 'Apache-2.0',
  chart: {
    repository: 'https://fluent.github.io/helm-charts',
    name: 'fluent-bit',
    version: '0.58.1',
    digest: 'fc2235278cdb4e76befb8520464a66ff459c6d7711bbbc8755dedcc32799877b',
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
  images: ['cr.fluentbit.io/fluent/fluent-bit:5.1.1', 'busybox:latest'],
};
