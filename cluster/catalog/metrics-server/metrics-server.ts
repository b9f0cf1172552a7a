import type { Component } from '../component.ts';

export const metricsServer: Component = {
  id: 'metrics-server',
  title: 'Metrics server',
  purpose: 'resource metrics for `kubectl top` and autoscalers',
  license: 'Apache-2.0',
  kubernetes: { min: '1.27' },
  chart: {
    repository: 'https://kubernetes-sigs.github.io/metrics-server',
    name: 'metrics-server',
    version: '3.12.2',
    digest: 'e904ffa2fe33c429e12cac8aa013ba38f42d944e315d060e94230a53b98985cf',
  },
  namespace: { name: 'kube-system' },
  // On Talos, kubelet serving certificates are self-signed unless a CSR approver is installed.
  values: () => ({ args: ['--kubelet-insecure-tls'] }),
  needs: ['network'],
  images: ['registry.k8s.io/metrics-server/metrics-server:v0.7.2'],
};
