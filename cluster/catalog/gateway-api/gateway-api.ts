import type { Component } from '../component.ts';

export const gatewayApi: Component = {
  id: 'gateway-api',
  title: 'Gateway API',
  purpose: 'CRDs for exposing Services outside the cluster, implemented by Cilium',
  license: 'Apache-2.0',
  kubernetes: { min: '1.31' },
  manifest: {
    url: 'https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.5.1/experimental-install.yaml',
    version: 'v1.5.1',
    digest: '64ec76609a6ac885e0405dea79ca509c229fa019d342f0857aa8b6bdc8b8ba92',
  },
  images: [],
  isRetained: true,
};
