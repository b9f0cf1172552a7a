import { inBlock, unquoted, whileWanted } from '../../chart/template-text.ts';
import { describeExternalAddress, openToWorld } from '../../external-access.ts';
import { externalWithUsersRule } from '../../optional-access.ts';
import { onePodPerNode, podResources } from '../../pod-resources.ts';
import { defineService } from '../../service-kind.ts';
import { metricsRule, withMetrics } from '../../service-metrics.ts';
import { kafkaAuthorization, kafkaUsers, scramAuthentication } from '../../users/kafka-users.ts';
import { hasUsers, userSecretName, usersRule } from '../../users/service-users.ts';
import { amount } from '../../values/amount.ts';
import { fixed, growOnly } from '../../values/change-rule.ts';
import { entriesOf, entryName, entrySetting, listRule } from '../../values/list-rule.ts';
import { ifEnabled } from '../../values/switch-rule.ts';
import { cpuRule, quorumReplicaCountRule, storageClassRule } from '../../values/value-rule.ts';
import { byRelease, versionRule } from '../../values/version-rule.ts';

const releases = [
  { series: 'v4.2', tag: '4.2.1' },
  { series: 'v4.3', tag: '4.3.1' },
];

/** An object name cannot contain `_`. The hash keeps `a_b` apart from `a-b`. */
const topicId = `{{ replace "_" "-" ${entryName} }}-{{ sha256sum ${entryName} | trunc 6 }}`;

const externalPort = 9094;

/** The internal listeners allow anonymous clients until there is a user. The external one never does. */
function listeners(): string {
  const internal = [
    { name: 'plain', port: 9092, type: 'internal', tls: false },
    { name: 'tls', port: 9093, type: 'internal', tls: true },
  ];
  const external = { name: 'external', port: externalPort, type: 'loadbalancer', tls: true };
  const secured = (all: readonly object[]) => JSON.stringify(all.map((one) => ({ ...one, ...scramAuthentication })));
  return (
    `{{ ${ifEnabled('external')} }}${secured([...internal, external])}` +
    `{{ else if ${hasUsers} }}${secured(internal)}{{ else }}${JSON.stringify(internal)}{{ end }}`
  );
}

export const kafka = defineService({
  id: 'kafka',
  purpose: 'Kafka',
  needs: ['kafka-operator', 'storage'],
  values: {
    version: versionRule(releases, 'v4.3'),
    replicas: fixed(quorumReplicaCountRule, 'Strimzi cannot scale a pool of controllers'),
    size: growOnly(amount('10Gi', '1Gi')),
    volumes: storageClassRule('replicas'),
    cpu: cpuRule('500m'),
    memory: amount('2Gi', '1Gi'),
    metrics: metricsRule,
    topics: listRule(
      '[a-z0-9]{1,30}([._-][a-z0-9]{1,30}){0,5}:[1-9][0-9]{0,3}',
      'NAME:PARTITIONS, such as orders:12. NAME is unique and in lower case',
    ),
    users: usersRule,
    external: externalWithUsersRule,
  },
  objects: ({ name, namespace, values, facts }) => {
    const replicas = unquoted(values.replicas);
    const copied = unquoted('{{ min 3 $.Values.replicas }}');
    const inStep = unquoted('{{ min 2 .Values.replicas }}');
    const cluster = { 'strimzi.io/cluster': name };
    return [
      {
        apiVersion: 'kafka.strimzi.io/v1',
        kind: 'Kafka',
        metadata: { name, namespace },
        spec: {
          kafka: {
            version: byRelease(releases, ({ tag }) => tag),
            listeners: unquoted(listeners()),
            ...kafkaAuthorization,
            config: {
              'default.replication.factor': copied,
              'offsets.topic.replication.factor': copied,
              'transaction.state.log.replication.factor': copied,
              'transaction.state.log.min.isr': inStep,
              'min.insync.replicas': inStep,
            },
            ...withMetrics(facts, { metricsConfig: { type: 'strimziMetricsReporter' } }),
          },
          // Reports topics and consumer lag.
          ...withMetrics(facts, { kafkaExporter: { resources: podResources({ cpu: '10m', memory: '128Mi' }) } }),
          entityOperator: { topicOperator: {}, userOperator: {} },
        },
      },
      {
        apiVersion: 'kafka.strimzi.io/v1',
        kind: 'KafkaNodePool',
        metadata: { name, namespace, labels: cluster },
        spec: {
          replicas,
          roles: ['controller', 'broker'],
          resources: podResources(values),
          storage: {
            type: 'jbod',
            volumes: [
              {
                id: 0,
                type: 'persistent-claim',
                size: values.size,
                class: values.volumes,
                deleteClaim: false,
                kraftMetadata: 'shared',
              },
            ],
          },
          template: { pod: { affinity: onePodPerNode({ ...cluster, 'strimzi.io/pool-name': name }) } },
        },
      },
      // It stays when it is no longer listed, because deleting it deletes its messages.
      inBlock(`range ${entriesOf('topics')}`, {
        apiVersion: 'kafka.strimzi.io/v1',
        kind: 'KafkaTopic',
        metadata: { name: `${name}-${topicId}`, namespace, labels: cluster },
        spec: { topicName: `{{ ${entryName} }}`, partitions: unquoted(`{{ ${entrySetting} }}`), replicas: copied },
      }),
      kafkaUsers(name, namespace),
      // Strimzi creates the LoadBalancer Services: one to bootstrap, and one for each broker.
      whileWanted(
        ifEnabled('external'),
        openToWorld({
          name: `${name}-external`,
          namespace,
          pods: { ...cluster, 'strimzi.io/pool-name': name },
          port: String(externalPort),
          protocols: ['TCP'],
        }),
      ),
    ];
  },
  ready: [{ apiVersion: 'kafka.strimzi.io/v1', kind: 'Kafka', condition: 'Ready' }],
  access: ({ name, values }) =>
    `at ${name}-kafka-bootstrap:9092, or 9093 with TLS${values.users === 'none' ? '' : `, by SCRAM-SHA-512 as ${userSecretName(name, 'USER')}`}`,
  externalAccess: ({ name, namespace }) =>
    `${describeExternalAddress({ name: `${name}-kafka-external-bootstrap`, namespace })}, port ${externalPort}, with TLS and the CA in the Secret ${name}-cluster-ca-cert`,
});
