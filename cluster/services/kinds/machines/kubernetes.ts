import { cilium, ciliumChart } from '../../../catalog/cilium/cilium.ts';
import { chartObjects } from '../../../delivery/chart-objects.ts';
import { openToWorld } from '../../external-access.ts';
import { defineService } from '../../service-kind.ts';
import { amount } from '../../values/amount.ts';
import { fixed } from '../../values/change-rule.ts';
import { replicaCountRule } from '../../values/value-rule.ts';
import { releaseImages } from '../../values/version-rule.ts';
import { controlPlaneObjects, controlPlanePods, controlPlaneReady } from './cluster-control-plane.ts';
import { clusterEtcd, dataStoreFor } from './cluster-etcd.ts';
import { cloudControllerImage, loadBalancerObjects } from './cluster-load-balancers.ts';
import { subnetRule } from './cluster-subnets.ts';
import { clusterReleases, clusterVersionRule, workerRepository } from './cluster-versions.ts';
import { volumeObjects } from './cluster-volumes.ts';
import { workerObjects } from './cluster-workers.ts';
import { csiImages } from './csi-images.ts';
import { instanceType } from './instance-type.ts';

export const kubernetes = defineService({
  id: 'kubernetes',
  purpose: 'Kubernetes cluster with a hosted control plane and VM workers',
  needs: ['cert-manager', 'etcd-operator', 'kamaji', 'cluster-api', 'kubevirt-cdi', 'metallb', 'storage'],
  values: {
    version: clusterVersionRule,
    replicas: replicaCountRule(2),
    workers: {
      allowed: () => 'a number of virtual machines from 1 to 99',
      schema: () => ({ type: 'integer', minimum: 1, maximum: 99 }),
      standard: ({ replicas }) => String(replicas(2)),
    },
    type: instanceType,
    disk: amount('20Gi', '20Gi'),
    podSubnet: fixed(subnetRule(0), 'running pods have addresses in it'),
    serviceSubnet: fixed(subnetRule(1), 'existing Services have addresses in it'),
  },
  first: clusterEtcd,
  objects: ({ name, namespace, values, facts }) => {
    const { version, type, disk } = values;
    // A DataStore is cluster-scoped, so its name must be unique across tenants.
    const dataStore = `${namespace}.${name}`;
    const network = {
      id: `${namespace}.${name}`,
      releaseName: 'cilium',
      images: cilium.images,
      namespace: { name: 'kube-system' },
      within: { kubeconfig: kubeconfigOf(name), namespace },
    };
    return [
      dataStoreFor(dataStore, etcdOf(name), namespace),
      ...controlPlaneObjects({ name, namespace, values, dataStore }),
      ...workerObjects({ name, namespace, version, count: values.workers, type, disk, mirrors: facts.imageMirrors }),
      ...chartObjects(network, ciliumChart, networkValues, facts),
      ...volumeObjects(name, namespace, facts.pins),
      ...loadBalancerObjects(name, namespace),
      openToWorld({ name, namespace, pods: controlPlanePods(name), port: '6443', protocols: ['TCP'] }),
    ];
  },
  ready: [controlPlaneReady],
  minutes: 30,
  blocksDrains: ({ values }) => new Map(Object.entries(values)).get('members') === '1',
  images: [
    ...cilium.images,
    // Kamaji uses the CoreDNS version of its own kubeadm, and the Konnectivity version of the cluster's minor release.
    'registry.k8s.io/coredns/coredns:v1.13.1',
    cloudControllerImage,
    ...Object.values(csiImages),
    ...releaseImages(workerRepository, clusterReleases),
    ...clusterReleases.flatMap(({ series: version }) => [
      ...['server', 'agent'].map(
        (part) => `registry.k8s.io/kas-network-proxy/proxy-${part}:v0.${version.split('.')[1]}.0`,
      ),
      ...['apiserver', 'controller-manager', 'scheduler', 'proxy'].map(
        (part) => `registry.k8s.io/kube-${part}:${version}`,
      ),
    ]),
  ],
  charts: [ciliumChart],
  access: ({ name }) => `with the kubeconfig in the Secret ${kubeconfigOf(name)}`,
});

const etcdOf = (name: string) => `${clusterEtcd.id}-${name}`;

/** The name that Cluster API gives the Secret. */
const kubeconfigOf = (name: string) => `${name}-kubeconfig`;

const networkValues = {
  ipam: { mode: 'kubernetes' },
  rollOutCiliumPods: true,
  operator: { replicas: 1 },
  hubble: { enabled: false },
  // Its packets are encapsulated in those of the host pod network and must fit.
  MTU: 1350,
};
