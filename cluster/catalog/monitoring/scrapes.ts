import type { KubeObject } from '../../kube/kube-object.ts';
import type { PlatformFacts } from '../platform-facts.ts';
import { asJob, metricsApi, serviceAccountToken } from '../victoria-metrics/metrics-api.ts';
import { type PodTarget, podTargets } from './scrape-targets.ts';

/** The scrapes of the API server, the components, the tenants' services and Rackwright's agent. */
export function scrapes(namespace: string, { has, monitoring }: PlatformFacts): readonly KubeObject[] {
  const { agent } = monitoring;
  const object = (kind: string, name: string, spec: object): KubeObject => ({
    apiVersion: metricsApi,
    kind,
    metadata: { name, namespace },
    spec,
  });
  return [
    object('VMServiceScrape', 'apiserver', apiServer),
    ...podTargets
      .filter(({ of }) => of === undefined || has(of))
      .map((one) => object('VMPodScrape', one.job, podScrape(one))),
    ...(agent === undefined
      ? []
      : [
          object('VMStaticScrape', 'rackwright', {
            targetEndpoints: [{ targets: [agent], relabelConfigs: [asJob('rackwright')] }],
          }),
        ]),
  ];
}

const apiServer = {
  namespaceSelector: { matchNames: ['default'] },
  selector: { matchLabels: { component: 'apiserver', provider: 'kubernetes' } },
  endpoints: [
    {
      port: 'https',
      scheme: 'https',
      bearerTokenFile: serviceAccountToken,
      tlsConfig: { caFile: '/var/run/secrets/kubernetes.io/serviceaccount/ca.crt', serverName: 'kubernetes' },
      // Its response grows with the number of CRDs, beyond the default limit of 16 MiB.
      max_scrape_size: '64MiB',
      relabelConfigs: [asJob('apiserver')],
    },
  ],
};

const podScrape = ({ job, namespace, labels, port, keptLabels, endpoint }: PodTarget) => ({
  namespaceSelector: namespace === undefined ? { any: true } : { matchNames: [namespace] },
  selector: {
    matchExpressions: Object.entries(labels).map(([key, value]) =>
      value === true ? { key, operator: 'Exists' } : { key, operator: 'In', values: [value] },
    ),
  },
  ...(keptLabels === undefined ? {} : { podTargetLabels: keptLabels }),
  podMetricsEndpoints: [
    {
      ...endpoint,
      relabelConfigs: [
        { action: 'keep', sourceLabels: ['__meta_kubernetes_pod_container_port_name'], regex: port },
        // LINSTOR labels its own series with the node that they describe.
        ...(job === 'linstor-controller'
          ? []
          : [{ sourceLabels: ['__meta_kubernetes_pod_node_name'], targetLabel: 'node' }]),
        asJob(job),
      ],
    },
  ],
});
