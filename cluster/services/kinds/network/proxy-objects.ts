import type { KubeObject } from '../../../kube/kube-object.ts';
import { unquoted } from '../../chart/template-text.ts';
import { exposeWithLoadBalancer } from '../../external-access.ts';
import { onePodPerNode, podResources } from '../../pod-resources.ts';
import { scrapedPod } from '../../service-metrics.ts';
import { ifEnabled } from '../../values/switch-rule.ts';

interface Proxy {
  readonly name: string;
  readonly namespace: string;
  readonly values: Readonly<Record<'replicas' | 'port' | 'cpu' | 'memory', string>>;
  readonly image: string;
  /** The config file path is appended. */
  readonly command: readonly string[];
  readonly settings: string;
  /** The UID of the image. It owns the files in `volume`. */
  readonly user: number;
  readonly keepsClientAddress?: boolean;
  /** The port of its metrics, which it serves if the value `metrics` is enabled. */
  readonly metricsPort?: number;
  readonly sidecars?: readonly object[];
  readonly volume?: { readonly path: string; readonly source: object };
}

/** The listen port. An unprivileged process cannot bind below 1024. */
export const proxyPort = 8080;

export const proxyPods = (name: string) => ({ 'app.kubernetes.io/name': name });

const settingsMark = 'rackwright.dev/settings';

/** Proxy replicas on separate nodes, behind a LoadBalancer Service. */
export function proxyObjects(proxy: Proxy): readonly KubeObject[] {
  const { name, namespace, values, image, command, settings, user, volume, keepsClientAddress = false } = proxy;
  const replicas = unquoted(values.replicas);
  const pods = proxyPods(name);
  const { metricsPort, sidecars = [] } = proxy;
  const whenScraped = `{{ ${ifEnabled('metrics')} }}, { name: metrics, containerPort: ${metricsPort} }{{ end }}`;
  const scraped = metricsPort === undefined && sidecars.length === 0 ? {} : scrapedPod;
  const mounts = [
    { name: 'settings', mountPath: '/settings', readOnly: true },
    ...(volume === undefined ? [] : [{ name: 'data', mountPath: volume.path }]),
  ];
  return [
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name, namespace },
      spec: {
        replicas,
        selector: { matchLabels: pods },
        // There may be no spare node for a surge pod.
        strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } },
        template: {
          // The config is part of the pod template, so a change restarts the pods immediately.
          metadata: { labels: { ...pods, ...scraped }, annotations: { [settingsMark]: settings } },
          spec: {
            affinity: onePodPerNode(pods),
            automountServiceAccountToken: false,
            securityContext: { runAsNonRoot: true, runAsUser: user, runAsGroup: user, fsGroup: user },
            containers: [
              {
                name: 'proxy',
                image,
                command: [...command, '/settings/proxy.conf'],
                ports: unquoted(`[{ containerPort: ${proxyPort} }${metricsPort === undefined ? '' : whenScraped}]`),
                readinessProbe: { tcpSocket: { port: proxyPort } },
                resources: podResources(values),
                volumeMounts: mounts,
              },
              ...sidecars,
            ],
            volumes: [
              {
                name: 'settings',
                downwardAPI: {
                  items: [{ path: 'proxy.conf', fieldRef: { fieldPath: `metadata.annotations['${settingsMark}']` } }],
                },
              },
              ...(volume === undefined ? [] : [{ name: 'data', ...volume.source }]),
            ],
          },
        },
      },
    },
    ...exposeWithLoadBalancer(
      { name, namespace, pods, port: String(proxyPort), protocols: ['TCP'], keepsClientAddress },
      values.port,
    ),
    disruptionBudget(name, namespace, pods),
  ];
}

const disruptionBudget = (name: string, namespace: string, matchLabels: object): KubeObject => ({
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  metadata: { name, namespace },
  spec: { maxUnavailable: 1, selector: { matchLabels } },
});

/**
 * A template expression that expands a name without dots to a Service in the proxy's namespace. The proxies resolve
 * only fully qualified names.
 */
export const fullAddress = (address: string, dnsDomain: string): string =>
  `{{ regexReplaceAll "^(https?://)?([^.:/]+)(:[0-9]+)?$" ${address} (print "$1$2." $.Release.Namespace ".svc.${dnsDomain}$3") }}`;
