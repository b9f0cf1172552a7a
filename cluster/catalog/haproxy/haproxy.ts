import type { Component } from '../component.ts';

export const haproxy: Component = {
  id: 'haproxy',
  title: 'HAProxy',
  purpose: 'general-purpose TCP and HTTP load balancer',
  license: 'GPL-2.0-or-later',
  note: 'Configure it in `platform.values.haproxy.config`.',
  chart: {
    repository: 'https://haproxytech.github.io/helm-charts',
    name: 'haproxy',
    version: '1.29.0',
    digest: '03070ebb78c7a81d2a62b86cdf1ece45e8c529e81fd4101472c615224b71aee1',
  },
  namespace: { name: 'haproxy' },
  values: ({ replicas }) => ({ replicaCount: replicas(2) }),
  needs: ['network'],
  images: ['docker.io/haproxytech/haproxy-alpine:3.3.10'],
};
