import type { Component } from '../component.ts';

/** The chart's default is 3.3, whose support ends in January 2027. 3.4 is an LTS release. */
const tag = '3.4.3';

export const haproxy: Component = {
  id: 'haproxy',
  title: 'HAProxy',
  purpose: 'general-purpose TCP and HTTP load balancer',
  license: 'GPL-2.0-or-later',
  kubernetes: { min: '1.17' },
  endOfLife: '2031-04-01',
  note: 'Configure it in `platform.values.haproxy.config`.',
  chart: {
    repository: 'https://haproxytech.github.io/helm-charts',
    name: 'haproxy',
    version: '1.29.0',
    digest: '03070ebb78c7a81d2a62b86cdf1ece45e8c529e81fd4101472c615224b71aee1',
  },
  namespace: { name: 'haproxy' },
  values: ({ replicas }) => ({ replicaCount: replicas(2), image: { tag } }),
  needs: ['network'],
  images: [`docker.io/haproxytech/haproxy-alpine:${tag}`],
};
