import type { Component } from '../component.ts';

export const rabbitmqTopology: Component = {
  id: 'rabbitmq-topology',
  title: 'RabbitMQ topology operator',
  purpose: 'users, queues and permissions of RabbitMQ as objects',
  license: 'MPL-2.0',
  manifest: {
    url: 'https://github.com/rabbitmq/messaging-topology-operator/releases/download/v1.14.2/messaging-topology-operator-with-certmanager.yaml',
    version: '1.14.2',
    changes: {
      // It is that of the other operator, which has it in its manifest, too.
      patches: () => [
        {
          target: { kind: 'Namespace' },
          patch: '$patch: delete\napiVersion: v1\nkind: Namespace\nmetadata: { name: rabbitmq-system }\n',
        },
      ],
    },
  },
  needs: ['cert-manager', 'rabbitmq-operator'],
  images: ['rabbitmqoperator/messaging-topology-operator:1.14.2'],
  isKept: true,
};
