import type { KubeObject } from '../../cluster/kube/kube-object.ts';
import type { NodeConfig } from '../config/node-config.ts';

/** Some of the Talos bootstrap manifests, by resource ID. Talos never updates an object that already exists. */
export const talosManifests = ({
  proxyImage,
  coreDnsImage,
}: NodeConfig): Readonly<Record<string, readonly KubeObject[]>> => ({
  ...(proxyImage === undefined ? {} : { '10-kube-proxy': [running('DaemonSet', 'kube-proxy', proxyImage)] }),
  '11-core-dns': [
    running('Deployment', 'coredns', coreDnsImage ?? 'registry.k8s.io/coredns/coredns:v1.13.1', { replicas: 2 }),
  ],
});

const running = (kind: string, name: string, image: string, more: object = {}): KubeObject => ({
  apiVersion: 'apps/v1',
  kind,
  metadata: { name, namespace: 'kube-system' },
  spec: { ...more, template: { spec: { containers: [{ name, image }] } } },
});
