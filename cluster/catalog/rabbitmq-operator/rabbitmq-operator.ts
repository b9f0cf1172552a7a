import type { Component } from '../component.ts';

export const rabbitmqOperator: Component = {
  id: 'rabbitmq-operator',
  title: 'RabbitMQ operator',
  purpose: 'operator for RabbitMQ clusters',
  license: 'MPL-2.0',
  kubernetes: { min: '1.19' },
  manifest: {
    url: 'https://github.com/rabbitmq/cluster-operator/releases/download/v2.22.3/cluster-operator.yml',
    version: '2.22.3',
  },
  namespace: { name: 'rabbitmq-system' },
  needs: ['cert-manager'],
  images: ['ghcr.io/rabbitmq/cluster-operator:2.22.3'],
  isRetained: true,
};
