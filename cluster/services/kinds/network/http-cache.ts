import { describeExternalAddress } from '../../external-access.ts';
import { claimOf } from '../../pod-resources.ts';
import { defineService } from '../../service-kind.ts';
import { type Exporter, exporterSidecar, metricsRule } from '../../service-metrics.ts';
import { port, webServer } from '../../values/address-rule.ts';
import { amount, mebibytesOf } from '../../values/amount.ts';
import { cpuRule, oneOf, replicaCountRule } from '../../values/value-rule.ts';
import { nginxConfig, shardPort, statusAddress } from './nginx-config.ts';
import { fullAddress, proxyObjects, proxyPods } from './proxy-objects.ts';

const image = 'docker.io/library/nginx:1.30.8-alpine';
const exporter: Exporter = {
  image: 'docker.io/nginx/nginx-prometheus-exporter:1.5.3',
  args: [`--nginx.scrape-uri=http://${statusAddress}/`],
  port: 9113,
};

export const httpCache = defineService({
  id: 'http-cache',
  purpose: 'nginx caching reverse proxy',
  needs: ['metallb', 'storage'],
  values: {
    origin: webServer,
    originTls: {
      ...oneOf(
        () => 'verify',
        () => ['verify', 'insecure'],
      ),
      legacyDefault: 'insecure',
    },
    port: port('80'),
    replicas: replicaCountRule(2),
    size: amount('10Gi', '1Gi'),
    cpu: cpuRule('100m'),
    memory: amount('256Mi', '128Mi'),
    metrics: metricsRule,
  },
  objects: ({ name, namespace, values, facts }) => {
    const origin = fullAddress('.Values.origin', facts.dnsDomain);
    // Its SRV records give each replica a name of its own, which consistent hashing needs.
    const shards = {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: `${name}-shards`, namespace },
      spec: {
        clusterIP: 'None',
        // A replica must find itself before it takes its first request.
        publishNotReadyAddresses: true,
        selector: proxyPods(name),
        ports: [shardPort],
      },
    };
    const proxy = proxyObjects({
      name,
      namespace,
      values,
      image,
      command: ['nginx', '-g', 'daemon off;', '-c'],
      settings: nginxConfig({
        origin,
        shards: `${shards.metadata.name}.${namespace}.svc.${facts.dnsDomain}`,
        // Leaves headroom on the volume for new files that are not counted yet.
        cacheMebibytes: `{{ div (mul 4 ${mebibytesOf('size')}) 5 }}`,
        dnsDomain: facts.dnsDomain,
      }),
      keepsClientAddress: true,
      user: 101,
      sidecars: exporterSidecar(facts, exporter),
      volume: {
        path: '/cache',
        // Each replica has its own ephemeral volume, so on another node it starts empty instead of waiting for this
        // one.
        source: { ephemeral: { volumeClaimTemplate: { spec: claimOf(values.size, 'local') } } },
      },
    });
    return [...proxy, shards];
  },
  images: [image, exporter.image],
  access: (instance) => `${describeExternalAddress(instance)}, port ${instance.values.port}`,
});
