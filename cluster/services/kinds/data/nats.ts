import { natsChart, natsReloader } from '../../../catalog/nats/nats.ts';
import { chartObjects } from '../../../delivery/chart-objects.ts';
import { inBlock, unquoted } from '../../chart/template-text.ts';
import { externalWithUsersRule, ifExternal } from '../../optional-access.ts';
import { claimOf, hasMultipleReplicas, podResources } from '../../pod-resources.ts';
import { defineService } from '../../service-kind.ts';
import { exporterResources, metricsRule, withMetrics } from '../../service-metrics.ts';
import { authenticatedPods, natsAuthorization, natsPasswords, natsPodLabels } from '../../users/nats-users.ts';
import { userSecrets, usersRule } from '../../users/service-users.ts';
import { amount, mebibytesOf } from '../../values/amount.ts';
import { fixed, growOnly } from '../../values/change-rule.ts';
import { cpuRule, quorumReplicaCountRule } from '../../values/value-rule.ts';
import { byRelease, releaseImages, versionRule } from '../../values/version-rule.ts';

const releases = [
  { series: 'v2.11', tag: '2.11.17-alpine' },
  { series: 'v2.12', tag: '2.12.15-alpine' },
  { series: 'v2.14', tag: '2.14.5-alpine' },
];
const images = [...releaseImages('nats', releases), natsReloader, 'natsio/prometheus-nats-exporter:0.20.1'];

export const nats = defineService({
  id: 'nats',
  purpose: 'NATS with JetStream',
  needs: ['storage'],
  values: {
    version: versionRule(releases, 'v2.11'),
    replicas: fixed(quorumReplicaCountRule, 'existing streams can be lost'),
    size: growOnly(amount('10Gi', '1Gi')),
    cpu: cpuRule('100m'),
    memory: amount('512Mi', '128Mi'),
    metrics: metricsRule,
    users: usersRule,
    external: externalWithUsersRule,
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
        jetstream: { enabled: true, fileStore: { pvc: { size: firstSize, storageClassName: 'replicated' } } },
        // Server settings that the chart passes on unchanged. By default the limit would follow the claim template.
        merge: { jetstream: { max_file_store: `{{ ${mebibytesOf('size')} }}M` }, ...natsAuthorization },
      },
      container: {
        image: { tag: byRelease(releases, ({ tag }) => tag) },
        merge: { resources: podResources(values) },
        ...natsPasswords(name),
      },
      podTemplate: {
        topologySpreadConstraints: { 'kubernetes.io/hostname': { maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule' } },
        ...natsPodLabels,
      },
      natsBox: { enabled: false },
      ...withMetrics(facts, { promExporter: { enabled: true, merge: { resources: exporterResources } } }),
    };
    // The release and its source are in the platform's namespace, where the mirror credentials are.
    const release = {
      id: `${namespace}.${name}`,
      releaseName: `server-${name}`,
      namespace: { name: namespace },
      images,
    };
    // The StatefulSet uses claims that already have its names. Unlike its claim template, they can grow.
    const claims = inBlock('range until (int .Values.replicas)', {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: `${name}-js-${name}-{{ . }}`, namespace },
      spec: claimOf(values.size, 'replicated'),
    });
    const pods = {
      'app.kubernetes.io/name': 'nats',
      'app.kubernetes.io/instance': release.releaseName,
      ...authenticatedPods,
    };
    return [
      ...chartObjects(release, natsChart, settings, facts),
      claims,
      userSecrets(name, namespace),
      ...ifExternal({ name, namespace, pods }, 4222),
    ];
  },
  images,
  charts: [natsChart],
  access: ({ name }) => `at ${name}:4222`,
});

/** The size in the claim template of the running StatefulSet, which is immutable. */
const firstSize =
  '{{ with lookup "apps/v1" "StatefulSet" $.Release.Namespace $.Release.Name }}' +
  '{{ (first .spec.volumeClaimTemplates).spec.resources.requests.storage }}{{ else }}{{ $.Values.size }}{{ end }}';
