import { stringify } from 'yaml';
import type { KubeObject } from '../../kube/kube-object.ts';
import { memoryBounds } from '../memory-bounds.ts';
import type { PlatformFacts } from '../platform-facts.ts';
import { metricsUrl, serviceAccountToken, vmagentImage } from '../victoria-metrics/metrics-api.ts';

const name = 'control-plane-scraper';
const labels = { 'app.kubernetes.io/name': name };
const configAnnotation = 'rackwright.dev/settings';
const etcdPort = 2381;

/** Makes etcd serve its metrics without a client certificate, on loopback only. */
export const etcdMetricsPatch = {
  cluster: { etcd: { extraArgs: { 'listen-metrics-urls': `http://127.0.0.1:${etcdPort}` } } },
};

/** vmagent replaces `%{NODE}` with the environment variable. */
const onLoopback = (job: string, port: number) => ({
  job_name: job,
  static_configs: [
    { targets: [`127.0.0.1:${port}`], labels: { instance: '%{NODE}', namespace: 'kube-system', service: job } },
  ],
});

// Both components generate a self-signed certificate at startup.
const withToken = {
  scheme: 'https',
  bearer_token_file: serviceAccountToken,
  tls_config: { insecure_skip_verify: true },
};

const scrapeConfig = ({ monitoring }: PlatformFacts) => ({
  global: { scrape_interval: '30s' },
  scrape_configs: [
    { ...onLoopback('kube-controller-manager', 10_257), ...withToken },
    { ...onLoopback('kube-scheduler', 10_259), ...withToken },
    ...(monitoring.etcd ? [onLoopback('kube-etcd', etcdPort)] : []),
  ],
});

/**
 * A vmagent on the host network of each control plane. Talos binds the controller manager and the scheduler to
 * loopback, so this reaches them without a change of the machine config and without opening a port.
 */
export function controlPlaneScraper(namespace: string, facts: PlatformFacts): readonly KubeObject[] {
  const rbac = 'rbac.authorization.k8s.io';
  return [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name, namespace } },
    {
      apiVersion: `${rbac}/v1`,
      kind: 'ClusterRole',
      metadata: { name },
      rules: [{ nonResourceURLs: ['/metrics'], verbs: ['get'] }],
    },
    {
      apiVersion: `${rbac}/v1`,
      kind: 'ClusterRoleBinding',
      metadata: { name },
      roleRef: { apiGroup: rbac, kind: 'ClusterRole', name },
      subjects: [{ kind: 'ServiceAccount', name, namespace }],
    },
    {
      apiVersion: 'apps/v1',
      kind: 'DaemonSet',
      metadata: { name, namespace },
      spec: {
        selector: { matchLabels: labels },
        template: {
          // The config is part of the pod template, so a change restarts the pods.
          metadata: {
            labels,
            annotations: { [configAnnotation]: stringify(scrapeConfig(facts), { aliasDuplicateObjects: false }) },
          },
          spec: podSpec(facts),
        },
      },
    },
  ];
}

const podSpec = ({ dnsDomain }: PlatformFacts) => ({
  serviceAccountName: name,
  hostNetwork: true,
  dnsPolicy: 'ClusterFirstWithHostNet',
  nodeSelector: { 'node-role.kubernetes.io/control-plane': '' },
  tolerations: [{ operator: 'Exists', effect: 'NoSchedule' }],
  securityContext: {
    runAsNonRoot: true,
    runAsUser: 65_534,
    fsGroup: 65_534,
    seccompProfile: { type: 'RuntimeDefault' },
  },
  containers: [
    {
      name: 'vmagent',
      image: vmagentImage,
      args: [
        '-promscrape.config=/config/scrape.yaml',
        '-httpListenAddr=127.0.0.1:8429',
        `-remoteWrite.url=${metricsUrl(dnsDomain)}/api/v1/write`,
        '-remoteWrite.tmpDataPath=/buffer',
        '-remoteWrite.maxDiskUsagePerURL=1GB',
      ],
      env: [{ name: 'NODE', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } }],
      resources: memoryBounds('64Mi', '512Mi'),
      securityContext: {
        readOnlyRootFilesystem: true,
        allowPrivilegeEscalation: false,
        capabilities: { drop: ['ALL'] },
      },
      volumeMounts: [
        { name: 'config', mountPath: '/config' },
        { name: 'buffer', mountPath: '/buffer' },
      ],
    },
  ],
  volumes: [
    {
      name: 'config',
      downwardAPI: {
        items: [{ path: 'scrape.yaml', fieldRef: { fieldPath: `metadata.annotations['${configAnnotation}']` } }],
      },
    },
    { name: 'buffer', emptyDir: {} },
  ],
});
