import type { ImageMirror } from '../../../catalog/image-mirrors.ts';
import type { KubeObject } from '../../../kube/kube-object.ts';
import { unquoted } from '../../chart/template-text.ts';
import { mirrorFiles } from './worker-mirrors.ts';

interface Workers {
  /** Of their cluster; theirs is the same. */
  readonly name: string;
  readonly namespace: string;
  readonly version: string;
  readonly count: string;
  /** An instance type of KubeVirt. */
  readonly type: string;
  readonly disk: string;
  readonly mirrors: readonly ImageMirror[];
}

const infrastructure = 'infrastructure.cluster.x-k8s.io/v1alpha1';
const bootstrap = 'bootstrap.cluster.x-k8s.io/v1beta1';

export const workerImage = (version: string): string => `quay.io/capk/ubuntu-2404-container-disk:${version}`;

/** Virtual machines that join a cluster, and are replaced when they are lost or their node is drained. */
export function workerObjects({
  name,
  namespace,
  version,
  count,
  type,
  disk,
  mirrors,
}: Workers): readonly KubeObject[] {
  const metadata = { name, namespace };
  const files = mirrors.length === 0 ? {} : { files: mirrorFiles(mirrors) };
  // A template cannot change: for other machines there is another one.
  const template = `${name}-{{ cat .Values.version .Values.type .Values.disk | sha256sum | trunc 6 }}`;
  return [
    {
      apiVersion: infrastructure,
      kind: 'KubevirtMachineTemplate',
      metadata: { name: template, namespace },
      spec: {
        template: {
          spec: {
            virtualMachineBootstrapCheck: { checkStrategy: 'none' },
            virtualMachineTemplate: { metadata: { namespace }, spec: virtualMachine(version, type, disk) },
          },
        },
      },
    },
    {
      apiVersion: bootstrap,
      kind: 'KubeadmConfigTemplate',
      metadata,
      spec: { template: { spec: { joinConfiguration: { nodeRegistration: {} }, ...files } } },
    },
    {
      apiVersion: 'cluster.x-k8s.io/v1beta1',
      kind: 'MachineDeployment',
      metadata,
      spec: {
        clusterName: name,
        replicas: unquoted(count),
        selector: {},
        template: {
          spec: {
            clusterName: name,
            version,
            bootstrap: { configRef: { apiVersion: bootstrap, kind: 'KubeadmConfigTemplate', name } },
            infrastructureRef: { apiVersion: infrastructure, kind: 'KubevirtMachineTemplate', name: template },
          },
        },
      },
    },
    {
      apiVersion: 'cluster.x-k8s.io/v1beta1',
      kind: 'MachineHealthCheck',
      metadata,
      spec: {
        clusterName: name,
        selector: { matchLabels: { 'cluster.x-k8s.io/cluster-name': name } },
        // The image of its disk is fetched first.
        nodeStartupTimeout: '30m',
        unhealthyConditions: ['Unknown', 'False'].map((status) => ({ type: 'Ready', status, timeout: '15m' })),
      },
    },
  ];
}

/** Its disk lasts: whoever began anew after each start would come too late to join, because the token is of no use by then. */
const virtualMachine = (version: string, type: string, disk: string) => ({
  runStrategy: 'Always',
  instancetype: { kind: 'VirtualMachineClusterInstancetype', name: type },
  dataVolumeTemplates: [
    {
      metadata: { name: 'system' },
      spec: {
        // The machine below pulls the image, from its mirrors where it has some.
        source: {
          registry: { url: `docker://${workerImage(version)}`, pullMethod: 'node' },
        },
        storage: { storageClassName: 'replicated', resources: { requests: { storage: disk } } },
      },
    },
  ],
  template: {
    spec: {
      // Cluster API drains it when the machine below is drained.
      evictionStrategy: 'External',
      domain: {
        devices: {
          disks: [{ name: 'system', disk: { bus: 'virtio' } }],
          // Nodes have to know their own addresses, which is that of their pod only in this way.
          interfaces: [{ name: 'default', bridge: {} }],
        },
      },
      networks: [{ name: 'default', pod: {} }],
      volumes: [{ name: 'system', dataVolume: { name: 'system' } }],
    },
  },
});
