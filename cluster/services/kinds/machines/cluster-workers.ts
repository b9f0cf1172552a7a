import type { ImageMirror } from '../../../catalog/image-mirrors.ts';
import type { KubeObject } from '../../../kube/kube-object.ts';
import { unquoted } from '../../chart/template-text.ts';
import { installKubernetes, workerImage } from './cluster-versions.ts';
import { mirrorFiles } from './worker-mirrors.ts';

interface Workers {
  /** The name of the cluster, also used for the worker objects. */
  readonly name: string;
  readonly namespace: string;
  readonly version: string;
  readonly count: string;
  /** A KubeVirt instance type. */
  readonly type: string;
  readonly disk: string;
  readonly mirrors: readonly ImageMirror[];
}

const infrastructure = 'infrastructure.cluster.x-k8s.io/v1alpha1';
const bootstrap = 'bootstrap.cluster.x-k8s.io/v1beta1';

/** The labels that Cluster API puts on the pods of a cluster's workers. */
export const workerPods = (name: string) => ({
  'cluster.x-k8s.io/cluster-name': name,
  'cluster.x-k8s.io/role': 'worker',
});

/** Worker VMs that join a cluster. They are replaced when they fail or their host node is drained. */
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
  // Templates are immutable, so the name changes with the machine settings.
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
            virtualMachineTemplate: { metadata: { namespace }, spec: virtualMachine(type, disk) },
          },
        },
      },
    },
    {
      apiVersion: bootstrap,
      kind: 'KubeadmConfigTemplate',
      metadata,
      spec: {
        template: {
          spec: {
            joinConfiguration: { nodeRegistration: {} },
            preKubeadmCommands: [installKubernetes(version)],
            ...files,
          },
        },
      },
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
        // Allows time to pull the disk image.
        nodeStartupTimeout: '30m',
        unhealthyConditions: ['Unknown', 'False'].map((status) => ({ type: 'Ready', status, timeout: '15m' })),
      },
    },
  ];
}

/**
 * A VM with a persistent disk. With an ephemeral disk it would have to rejoin after each restart, when its token has
 * expired.
 */
const virtualMachine = (type: string, disk: string) => ({
  runStrategy: 'Always',
  instancetype: { kind: 'VirtualMachineClusterInstancetype', name: type },
  dataVolumeTemplates: [
    {
      metadata: { name: 'system' },
      spec: {
        // The host node pulls the image, using its mirrors if it has any.
        source: {
          registry: { url: `docker://${workerImage}`, pullMethod: 'node' },
        },
        storage: { storageClassName: 'replicated', resources: { requests: { storage: disk } } },
      },
    },
  ],
  template: {
    spec: {
      // Cluster API drains the VM when its host node is drained.
      evictionStrategy: 'External',
      domain: {
        devices: {
          disks: [{ name: 'system', disk: { bus: 'virtio' } }],
          // A node must know its own address, and only bridge mode gives the VM the address of its pod.
          interfaces: [{ name: 'default', bridge: {} }],
        },
      },
      networks: [{ name: 'default', pod: {} }],
      volumes: [{ name: 'system', dataVolume: { name: 'system' } }],
    },
  },
});
