import { type Pins, withPinnedImages } from '../../../charts/pins.ts';
import { treeFile } from '../../../delivery/tree-file.ts';
import type { KubeObject } from '../../../kube/kube-object.ts';
import { clusterLabels } from './cluster-control-plane.ts';
import { allow, bindingOf, controllerObjects, tenantKubeconfig } from './cluster-controller.ts';
import { csiImages } from './csi-images.ts';
import { csiNodeObjects } from './csi-node.ts';

/** KubeVirt's CSI driver. A volume of the tenant cluster is a replicated volume in the tenant, hot-plugged into a worker. */
export function volumeObjects(cluster: string, namespace: string, pins: Pins): readonly KubeObject[] {
  const name = `${cluster}-csi`;
  const clusterWide = { name: `${namespace}.${name}` };
  const sidecar = (role: 'provisioner' | 'attacher' | 'resizer', ...args: readonly string[]) => ({
    name: role,
    image: csiImages[role],
    args: ['--csi-address=/csi/csi.sock', `--kubeconfig=${tenantKubeconfig}`, '--timeout=3m', ...args],
  });
  const driver = {
    name: 'driver',
    image: csiImages.driver,
    args: [
      '--endpoint=unix:/csi/csi.sock',
      `--infra-cluster-namespace=${namespace}`,
      `--infra-cluster-labels=cluster.x-k8s.io/cluster-name=${cluster}`,
      `--tenant-cluster-kubeconfig=${tenantKubeconfig}`,
      '--run-node-service=false',
    ],
  };
  return [
    ...controllerObjects({
      cluster,
      name,
      namespace,
      rules: [
        allow('cdi.kubevirt.io', ['datavolumes'], ['get', 'create', 'delete']),
        allow('kubevirt.io', ['virtualmachines', 'virtualmachineinstances'], ['get', 'list']),
        allow('subresources.kubevirt.io', ['virtualmachines/addvolume', 'virtualmachines/removevolume'], ['update']),
        allow('', ['persistentvolumeclaims'], ['get', 'patch']),
      ],
      containers: [
        driver,
        sidecar('provisioner', '--default-fstype=ext4'),
        sidecar('attacher'),
        sidecar('resizer', '--handle-volume-inuse-error=false'),
      ],
      shared: { path: '/csi', source: { emptyDir: {} } },
    }),
    {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRole',
      metadata: clusterWide,
      rules: [allow('', ['persistentvolumes'], ['get'])],
    },
    bindingOf('ClusterRole', clusterWide, { name, namespace }),
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name, namespace },
      data: { 'objects.yaml': treeFile('', [], withPinnedImages(csiNodeObjects, pins)).text },
    },
    // Cluster API applies the objects in that ConfigMap to the tenant cluster.
    {
      apiVersion: 'addons.cluster.x-k8s.io/v1beta1',
      kind: 'ClusterResourceSet',
      metadata: { name, namespace },
      spec: {
        clusterSelector: { matchLabels: clusterLabels(cluster) },
        strategy: 'Reconcile',
        resources: [{ kind: 'ConfigMap', name }],
      },
    },
  ];
}
