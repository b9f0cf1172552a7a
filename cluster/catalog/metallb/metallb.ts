import type { Component } from '../component.ts';
import { memoryBounds } from '../memory-bounds.ts';

const namespace = 'metallb-system';

export const metallb: Component = {
  id: 'metallb',
  title: 'MetalLB',
  purpose: 'assigns addresses to LoadBalancer Services',
  license: 'Apache-2.0',
  kubernetes: { min: '1.19' },
  chart: {
    repository: 'https://metallb.github.io/metallb',
    name: 'metallb',
    version: '0.16.1',
    digest: 'fb06bb584fcb7856f15733b2a6a2aff5b61b5c350687e341c163ae24a5938adc',
  },
  namespace: { name: namespace, privileged: true },
  values: () => ({
    // Only needed for BGP.
    frrk8s: { enabled: false },
    // Talos labels control planes as excluded from load balancers, but a small rack has no other nodes.
    speaker: { ignoreExcludeLB: true, resources: memoryBounds('64Mi', '1Gi') },
    controller: { resources: memoryBounds('64Mi', '1Gi') },
  }),
  config: ({ serviceAddresses }) =>
    serviceAddresses.length === 0
      ? []
      : [
          {
            apiVersion: 'metallb.io/v1beta1',
            kind: 'IPAddressPool',
            metadata: { name: 'services', namespace },
            spec: { addresses: serviceAddresses },
          },
          {
            apiVersion: 'metallb.io/v1beta1',
            kind: 'L2Advertisement',
            metadata: { name: 'services', namespace },
            spec: { ipAddressPools: ['services'] },
          },
        ],
  needs: ['network'],
  images: ['quay.io/metallb/controller:v0.16.1', 'quay.io/metallb/speaker:v0.16.1'],
  isRetained: true,
};
