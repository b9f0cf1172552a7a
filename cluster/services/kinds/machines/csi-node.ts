import type { KubeObject } from '../../../kube/kube-object.ts';
import { allow, bindingOf } from './cluster-controller.ts';
import { csiImages } from './csi-images.ts';

const driver = 'csi.kubevirt.io';
const metadata = { name: 'kubevirt-csi-node', namespace: 'kube-system' };
const labels = { 'app.kubernetes.io/name': metadata.name };

const hostPaths = {
  kubelet: '/var/lib/kubelet',
  socket: `/var/lib/kubelet/plugins/${driver}`,
  registration: '/var/lib/kubelet/plugins_registry',
  devices: '/dev',
  udev: '/run/udev',
};

const socket = { name: 'socket', mountPath: '/csi' };
const resources = { requests: { cpu: '10m', memory: '32Mi' } };

const pod = {
  serviceAccountName: metadata.name,
  priorityClassName: 'system-node-critical',
  tolerations: [{ operator: 'Exists' }],
  containers: [
    {
      name: 'driver',
      image: csiImages.driver,
      imagePullPolicy: 'IfNotPresent',
      args: ['--endpoint=unix:/csi/csi.sock', '--node-name=$(NODE)', '--run-controller-service=false'],
      env: [{ name: 'NODE', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } }],
      securityContext: { privileged: true },
      resources,
      volumeMounts: [
        socket,
        { name: 'kubelet', mountPath: hostPaths.kubelet, mountPropagation: 'Bidirectional' },
        { name: 'devices', mountPath: hostPaths.devices },
        { name: 'udev', mountPath: hostPaths.udev },
      ],
    },
    {
      name: 'registrar',
      image: csiImages.registrar,
      args: ['--csi-address=/csi/csi.sock', `--kubelet-registration-path=${hostPaths.socket}/csi.sock`],
      resources,
      volumeMounts: [socket, { name: 'registration', mountPath: '/registration' }],
    },
  ],
  volumes: Object.entries(hostPaths).map(([name, path]) => ({ name, hostPath: { path, type: 'DirectoryOrCreate' } })),
};

/** The part of KubeVirt's CSI driver that runs inside a tenant cluster, and its default StorageClass. */
export const csiNodeObjects: readonly KubeObject[] = [
  {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'CSIDriver',
    metadata: { name: driver },
    spec: { attachRequired: true, podInfoOnMount: true },
  },
  {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: { name: 'kubevirt', annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } },
    provisioner: driver,
    allowVolumeExpansion: true,
    parameters: { infraStorageClassName: 'replicated', bus: 'scsi' },
  },
  { apiVersion: 'v1', kind: 'ServiceAccount', metadata },
  {
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'ClusterRole',
    metadata: { name: metadata.name },
    // It reads the name of its VM from its Node.
    rules: [allow('', ['nodes'], ['get'])],
  },
  bindingOf('ClusterRole', { name: metadata.name }, metadata),
  {
    apiVersion: 'apps/v1',
    kind: 'DaemonSet',
    metadata,
    spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod } },
  },
];
