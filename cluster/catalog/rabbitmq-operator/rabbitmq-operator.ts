import type { Component } from '../component.ts';

export const rabbitmqOperator: Component = {
  id: 'rabbitmq-operator',
  title: 'RabbitMQ operator',
  purpose: 'operator for RabbitMQ clusters',
  license: 'MPL-2.0',
  manifest: {
    url: 'https://github.com/rabbitmq/cluster-operator/releases/download/v2.9.0/cluster-operator.yml',
    version: '2.9.0',
  },
  namespace: { name: 'rabbitmq-system' },
  needs: ['network'],
  after: ['cert-manager'],
  images: ['rabbitmqoperator/cluster-operator:2.9.0'],
  isRetained: true,
};
