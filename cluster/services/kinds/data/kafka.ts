import { inBlock, unquoted } from '../../chart/template-text.ts';
import { onePodPerNode, podResources } from '../../pod-resources.ts';
import { defineService } from '../../service-kind.ts';
import { metricsRule, withMetrics } from '../../service-metrics.ts';
import { amount } from '../../values/amount.ts';
import { fixed, growOnly } from '../../values/change-rule.ts';
import { entriesOf, entryName, entrySetting, listRule } from '../../values/list-rule.ts';
import { cpuRule, quorumReplicaCountRule, storageClassRule } from '../../values/value-rule.ts';
import { byRelease, versionRule } from '../../values/version-rule.ts';

const releases = [
  { series: 'v4.2', tag: '4.2.1' },
  { series: 'v4.3', tag: '4.3.1' },
];

/** An object name cannot contain `_`. The hash keeps `a_b` apart from `a-b`. */
const topicId = `{{ replace "_" "-" ${entryName} }}-{{ sha256sum ${entryName} | trunc 6 }}`;

export const kafka = defineService({
  id: 'kafka',
  purpose: 'Kafka, without authentication',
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
            listeners: [
              { name: 'plain', port: 9092, type: 'internal', tls: false },
              { name: 'tls', port: 9093, type: 'internal', tls: true },
            ],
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
    ];
  },
  ready: [{ apiVersion: 'kafka.strimzi.io/v1', kind: 'Kafka', condition: 'Ready' }],
  access: ({ name }) => `at ${name}-kafka-bootstrap:9092, or 9093 with TLS`,
});
