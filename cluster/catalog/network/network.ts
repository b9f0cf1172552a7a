import type { Component } from '../component.ts';

/** The gate that opens once the pod network works. It watches CoreDNS, the first workload that needs that network. */
export const network: Component = {
  id: 'network',
  title: 'Network ready',
  purpose: 'gate: the pod network and DNS work',
  objects: ({ dnsDomain, podSubnet, serviceSubnet }) => [
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'network', namespace: 'flux-system' },
      data: { dnsDomain, podSubnet, serviceSubnet },
    },
  ],
  watches: [{ apiVersion: 'apps/v1', kind: 'Deployment', name: 'coredns', namespace: 'kube-system' }],
  images: [],
};
