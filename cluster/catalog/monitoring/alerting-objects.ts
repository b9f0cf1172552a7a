import { stringify } from 'yaml';
import type { KubeObject } from '../../kube/kube-object.ts';
import { memoryBounds } from '../memory-bounds.ts';
import type { PlatformFacts } from '../platform-facts.ts';
import { metricsApi, metricsUrl } from '../victoria-metrics/metrics-api.ts';

/** The operator adds the route of each VMAlertmanagerConfig below this root. */
const rootConfig = {
  route: { receiver: 'none' },
  receivers: [{ name: 'none' }],
  inhibit_rules: [
    {
      source_matchers: ['severity="critical"'],
      target_matchers: ['severity="warning"'],
      equal: ['namespace', 'alertname'],
    },
  ],
};

/** vmalert, Alertmanager and the route to a webhook. */
export function alertingObjects(namespace: string, { dnsDomain }: PlatformFacts): readonly KubeObject[] {
  const metadata = { name: 'platform', namespace };
  const metrics = { url: metricsUrl(dnsDomain) };
  return [
    {
      apiVersion: metricsApi,
      kind: 'VMAlert',
      metadata,
      spec: {
        selectAllByDefault: true,
        evaluationInterval: '30s',
        datasource: metrics,
        // Stores the results of recording rules, and keeps pending alerts across a restart.
        remoteWrite: metrics,
        remoteRead: metrics,
        notifiers: [{ url: `http://vmalertmanager-platform.${namespace}.svc.${dnsDomain}:9093` }],
        resources: memoryBounds('128Mi', '1Gi'),
      },
    },
    {
      apiVersion: metricsApi,
      kind: 'VMAlertmanager',
      metadata,
      spec: {
        replicaCount: 1,
        configRawYaml: stringify(rootConfig),
        // Only routes in this namespace are read, and they get the alerts of all namespaces.
        configSelector: {},
        disableNamespaceMatcher: true,
        // Keeps silences across a drain.
        storage: {
          volumeClaimTemplate: {
            spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
          },
        },
        resources: memoryBounds('64Mi', '512Mi'),
      },
    },
    {
      apiVersion: metricsApi,
      kind: 'VMAlertmanagerConfig',
      metadata: { name: 'webhook', namespace },
      spec: {
        route: {
          receiver: 'webhook',
          matchers: ['severity=~"warning|critical"'],
          group_by: ['namespace', 'alertname'],
        },
        receivers: [
          {
            name: 'webhook',
            // The URL contains a token, so it cannot be in the repository. The route is skipped until the Secret exists.
            webhook_configs: [{ url_secret: { name: 'alert-webhook', key: 'url' }, send_resolved: true }],
          },
        ],
      },
    },
  ];
}
