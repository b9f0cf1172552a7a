import { haproxy } from '../../../catalog/haproxy/haproxy.ts';
import { describeExternalAddress } from '../../external-access.ts';
import { defineService } from '../../service-kind.ts';
import { metricsRule } from '../../service-metrics.ts';
import { port, targets } from '../../values/address-rule.ts';
import { amount, mebibytesOf } from '../../values/amount.ts';
import { ifEnabled } from '../../values/switch-rule.ts';
import { cpuRule, replicaCountRule } from '../../values/value-rule.ts';
import { fullAddress, proxyObjects, proxyPort } from './proxy-objects.ts';

const metricsPort = 8404;

export const balancer = defineService({
  id: 'balancer',
  purpose: 'HAProxy TCP load balancer',
  needs: ['metallb'],
  values: {
    targets,
    port: port('443'),
    replicas: replicaCountRule(2),
    cpu: cpuRule('100m'),
    memory: amount('256Mi', '64Mi'),
    metrics: metricsRule,
  },
  objects: ({ name, namespace, values, facts }) => {
    const settings = [
      'global',
      // The default follows the open file limit, which is far too high here. Each connection uses up to 34 KiB.
      `  maxconn {{ mul 16 ${mebibytesOf('memory')} }}`,
      'resolvers cluster',
      '  parse-resolv-conf',
      'defaults',
      '  mode tcp',
      '  timeout connect 5s',
      '  timeout client 1h',
      '  timeout server 1h',
      'frontend outside',
      `  bind :${proxyPort}`,
      '  default_backend targets',
      'backend targets',
      '  balance leastconn',
      // Start even if some targets do not resolve yet.
      '  default-server check resolvers cluster init-addr last,libc,none',
      '{{- range $index, $target := splitList "," .Values.targets }}',
      `  server target-{{ add1 $index }} ${fullAddress('$target', facts.dnsDomain)}`,
      '{{- end }}',
      `{{- ${ifEnabled('metrics')} }}`,
      'frontend metrics',
      '  mode http',
      `  bind :${metricsPort}`,
      '  http-request use-service prometheus-exporter',
      '{{- end }}',
      '',
    ].join('\n');
    const image = haproxy.images.join();
    return proxyObjects({
      name,
      namespace,
      values,
      image,
      command: ['haproxy', '-W', '-db', '-f'],
      settings,
      user: 65_534,
      metricsPort,
    });
  },
  images: haproxy.images,
  access: (instance) => `${describeExternalAddress(instance)}, port ${instance.values.port}`,
});
