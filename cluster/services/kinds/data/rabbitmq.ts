import { unquoted } from '../../chart/template-text.ts';
import { externalRule, ifExternal } from '../../optional-access.ts';
import { onePodPerNode, podResources } from '../../pod-resources.ts';
import { defineService } from '../../service-kind.ts';
import { rabbitmqUsers, rabbitmqUsersRule } from '../../users/rabbitmq-users.ts';
import { amount } from '../../values/amount.ts';
import { growOnly, increaseOnly } from '../../values/change-rule.ts';
import { cpuRule, quorumReplicaCountRule } from '../../values/value-rule.ts';
import { releaseImage, releaseImages, versionRule } from '../../values/version-rule.ts';

const repository = 'rabbitmq';
const releases = [
  { series: 'v4.2', tag: '4.2.9-management', endOfLife: '2026-07-31' },
  { series: 'v4.3', tag: '4.3.5-management' },
];

export const rabbitmq = defineService({
  id: 'rabbitmq',
  purpose: 'RabbitMQ with the management UI',
  needs: ['rabbitmq-operator', 'storage'],
  values: {
    version: versionRule(releases, 'v4.2'),
    replicas: increaseOnly(quorumReplicaCountRule, 'the operator cannot remove a node'),
    size: growOnly(amount('10Gi', '1Gi')),
    cpu: cpuRule('500m'),
    memory: amount('1Gi', '512Mi'),
    users: rabbitmqUsersRule,
    external: externalRule,
  },
  objects: ({ name, namespace, values, facts }) => [
    {
      apiVersion: 'rabbitmq.com/v1beta1',
      kind: 'RabbitmqCluster',
      metadata: { name, namespace },
      spec: {
        replicas: unquoted(values.replicas),
        image: releaseImage(repository, releases, facts.pins),
        // Replicated storage, because RabbitMQ replicates only the queues that opt in.
        persistence: { storage: values.size, storageClassName: 'replicated' },
        resources: podResources(values),
        affinity: onePodPerNode({ 'app.kubernetes.io/name': name }),
      },
    },
    ...rabbitmqUsers(name, namespace),
    ...ifExternal(
      { name, namespace, pods: { 'app.kubernetes.io/name': name, 'app.kubernetes.io/component': 'rabbitmq' } },
      5672,
    ),
  ],
  ready: [{ apiVersion: 'rabbitmq.com/v1beta1', kind: 'RabbitmqCluster', condition: 'AllReplicasReady' }],
  images: releaseImages(repository, releases),
  access: ({ name }) => `at ${name}:5672, with the Secret ${name}-default-user`,
});
