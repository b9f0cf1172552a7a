import { selfSigned } from '../../../catalog/cert-manager/cert-manager.ts';
import { exposeWithLoadBalancer } from '../../external-access.ts';
import { claimOf, podResources } from '../../pod-resources.ts';
import { defineService } from '../../service-kind.ts';
import { type Exporter, exporterSidecar, metricsRule, scrapedPod } from '../../service-metrics.ts';
import { host, port } from '../../values/address-rule.ts';
import { amount } from '../../values/amount.ts';
import { fixed } from '../../values/change-rule.ts';
import { cpuRule } from '../../values/value-rule.ts';

const image = 'quay.io/outline/shadowbox:v1.12.3';
const state = '/root/shadowbox/persisted-state';

const firstStartOnly = 'Outline reads it only on its first start';

const outlineMetricsPort = 9092;
const exporterPort = 9093;

/** The management API, Outline's own Prometheus and its two targets, and the exporter. */
const usedPorts = [8081, 9090, 9091, outlineMetricsPort, exporterPort].map(String);

/** Outline serves its metrics only on loopback, so the Node.js in its image relays them. */
const exporter: Exporter = {
  image,
  command: [
    'node',
    '-e',
    `const [from, to] = process.argv.slice(1).map(Number);
process.on('SIGTERM', () => process.exit());
net.createServer((client) => stream.pipeline(client, net.connect(to, '127.0.0.1'), client, () => client.destroy())).listen(from);
`,
  ],
  args: [exporterPort, outlineMetricsPort].map(String),
  port: exporterPort,
};

export const vpn = defineService({
  id: 'vpn',
  purpose: 'Outline VPN server for internet access through the cluster',
  needs: ['cert-manager', 'metallb', 'storage'],
  values: {
    host: fixed(host('the public host name or IP address'), firstStartOnly),
    port: {
      ...fixed(port('443'), firstStartOnly),
      reserved: usedPorts,
      allowed: () => `a port from 1 to 65535, except ${usedPorts.join(', ')}`,
    },
    cpu: cpuRule('100m'),
    memory: amount('512Mi', '256Mi'),
    metrics: metricsRule,
  },
  objects: ({ name, namespace, values, facts }) => {
    const pods = { 'app.kubernetes.io/name': name };
    const certificate = `${name}-api`;
    const data = { name: 'data', mountPath: state };
    const settings = `{"hostname":"${values.host}","portForNewAccessKeys":${values.port},"metricsEnabled":false}`;
    return [
      {
        apiVersion: 'cert-manager.io/v1',
        kind: 'Certificate',
        metadata: { name: certificate, namespace },
        spec: { secretName: certificate, dnsNames: ['localhost'], issuerRef: selfSigned },
      },
      {
        apiVersion: 'apps/v1',
        kind: 'StatefulSet',
        metadata: { name, namespace },
        spec: {
          // Its keys are in files that a second replica could not share.
          replicas: 1,
          serviceName: name,
          selector: { matchLabels: pods },
          template: {
            metadata: { labels: { ...pods, ...scrapedPod } },
            spec: {
              automountServiceAccountToken: false,
              // The image exists only for amd64.
              nodeSelector: { 'kubernetes.io/arch': 'amd64' },
              initContainers: [
                {
                  name: 'settings',
                  image,
                  // Only on first start; afterwards Outline maintains the file. Without a port it would pick one that
                  // the Service does not expose.
                  command: ['sh', '-c', 'test -e "$0" || echo "$1" > "$0"'],
                  args: [`${state}/shadowbox_server_config.json`, settings],
                  volumeMounts: [data],
                },
              ],
              containers: [
                {
                  name: 'outline',
                  image,
                  env: [
                    { name: 'SB_PUBLIC_IP', value: values.host },
                    { name: 'SB_API_PORT', value: '8081' },
                    {
                      name: 'SB_API_PREFIX',
                      valueFrom: { secretKeyRef: { name: passwordOf(name), key: 'password' } },
                    },
                    { name: 'SB_CERTIFICATE_FILE', value: '/certificate/tls.crt' },
                    { name: 'SB_PRIVATE_KEY_FILE', value: '/certificate/tls.key' },
                  ],
                  readinessProbe: { tcpSocket: { port: 8081 } },
                  resources: podResources(values),
                  volumeMounts: [data, { name: 'certificate', mountPath: '/certificate', readOnly: true }],
                },
                ...exporterSidecar(facts, exporter),
              ],
              volumes: [{ name: 'certificate', secret: { secretName: certificate } }],
            },
          },
          volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claimOf('1Gi', 'replicated') }],
        },
      },
      ...exposeWithLoadBalancer({ name, namespace, pods, port: values.port, protocols: ['TCP', 'UDP'] }),
    ];
  },
  images: [image],
  access: ({ name, namespace, values }) =>
    `at ${values.host}:${values.port} with an Outline client. Create an access key with \`kubectl -n ${namespace} exec ${name}-0 -- sh -c 'curl -sk -X POST https://localhost:8081/$SB_API_PREFIX/access-keys'\``,
  secret: ({ name }) => passwordOf(name),
});

const passwordOf = (name: string) => `${name}-password`;
