import type { Component } from '../component.ts';

export const rabbitmqTopology: Component = {
  id: 'rabbitmq-topology',
  title: 'RabbitMQ topology operator',
  purpose: 'manages RabbitMQ users, queues and permissions',
  license: 'MPL-2.0',
  manifest: {
    url: 'https://github.com/rabbitmq/messaging-topology-operator/releases/download/v1.20.1/messaging-topology-operator-with-certmanager.yaml',
    version: '1.20.1',
    changes: {
      // The namespace belongs to rabbitmq-operator, whose manifest also contains it.
      patches: () => [
        {
          target: { kind: 'Namespace' },
          patch: '$patch: delete\napiVersion: v1\nkind: Namespace\nmetadata: { name: rabbitmq-system }\n',
        },
      ],
    },
  },
  needs: ['cert-manager', 'rabbitmq-operator'],
  images: ['ghcr.io/rabbitmq/messaging-topology-operator:1.20.1'],
  isRetained: true,
};
