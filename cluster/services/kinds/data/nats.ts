import { nats as component, natsChart } from '../../../catalog/nats/nats.ts';
import { chartObjects } from '../../../delivery/chart-objects.ts';
import { unquoted } from '../../chart/template-text.ts';
import { hasMultipleReplicas, podResources } from '../../pod-resources.ts';
import { defineService } from '../../service-kind.ts';
import { amount } from '../../values/amount.ts';
import { fixed } from '../../values/change-rule.ts';
import { cpuRule, quorumReplicaCountRule } from '../../values/value-rule.ts';

export const nats = defineService({
  id: 'nats',
  purpose: 'NATS with JetStream, without authentication',
  needs: ['storage'],
  values: {
    replicas: fixed(quorumReplicaCountRule, 'existing streams can be lost'),
    size: fixed(amount('10Gi', '1Gi'), 'the claim template of a StatefulSet is immutable'),
    cpu: cpuRule('100m'),
    memory: amount('512Mi', '128Mi'),
  },
  objects: ({ name, namespace, values, facts }) => {
    const replicas = unquoted(values.replicas);
    const settings = {
      fullnameOverride: name,
      config: {
        cluster: {
          enabled: hasMultipleReplicas,
          replicas,
          routeURLs: { useFQDN: true, k8sClusterDomain: facts.dnsDomain },
        },
        // Replicated storage, because a stream has one replica by default.
        jetstream: { enabled: true, fileStore: { pvc: { size: values.size, storageClassName: 'replicated' } } },
      },
      container: { merge: { resources: podResources(values) } },
      podTemplate: {
        topologySpreadConstraints: { 'kubernetes.io/hostname': { maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule' } },
      },
      natsBox: { enabled: false },
    };
    // The release and its source are in the platform's namespace, where the mirror credentials are.
    const release = {
      id: `${namespace}.${name}`,
      releaseName: `server-${name}`,
      namespace: { name: namespace },
      images: component.images,
    };
    return chartObjects(release, natsChart, settings, facts);
  },
  images: component.images,
  charts: [natsChart],
  access: ({ name }) => `at ${name}:4222`,
});
