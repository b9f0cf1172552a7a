import type { KubeObject } from '../../../kube/kube-object.ts';
import { unquoted } from '../../chart/template-text.ts';

interface ControlPlane {
  /** Also the name of the cluster. */
  readonly name: string;
  readonly namespace: string;
  readonly values: Readonly<Record<'replicas' | 'podSubnet' | 'serviceSubnet', string>>;
  readonly dataStore: string;
}

const controlPlane = { apiVersion: 'controlplane.cluster.x-k8s.io/v1alpha1', kind: 'KamajiControlPlane' };
const infrastructure = { apiVersion: 'infrastructure.cluster.x-k8s.io/v1alpha1', kind: 'KubevirtCluster' };

export const controlPlaneReady = { ...controlPlane, field: 'status.ready', is: true } as const;

/** The labels of a Cluster object. */
export const clusterLabels = (name: string) => ({ 'cluster.x-k8s.io/cluster-name': name });

/** The labels that Kamaji puts on control plane pods. */
export const controlPlanePods = (name: string) => ({ 'kamaji.clastix.io/name': name });

/**
 * Kamaji publishes the kubelet defaults of Kubernetes 1.35 for every version. Older kubelets exit on these two fields,
 * because their feature gates are off.
 */
const kubeletPatches = ['crashLoopBackOff', 'imagePullCredentialsVerificationPolicy'].map((field) => ({
  op: 'remove',
  path: `/${field}`,
}));

/** A cluster whose control plane runs as pods in the host cluster, with its own address. */
export function controlPlaneObjects(options: ControlPlane): readonly KubeObject[] {
  const { name, namespace, values, dataStore } = options;
  const { podSubnet: pods, serviceSubnet: services } = values;
  const metadata = { name, namespace };
  return [
    {
      apiVersion: 'cluster.x-k8s.io/v1beta1',
      kind: 'Cluster',
      metadata: { ...metadata, labels: clusterLabels(name) },
      spec: {
        clusterNetwork: { pods: { cidrBlocks: [pods] }, services: { cidrBlocks: [services] } },
        controlPlaneRef: { ...controlPlane, name },
        infrastructureRef: { ...infrastructure, name },
      },
    },
    {
      ...controlPlane,
      metadata,
      spec: {
        replicas: unquoted(values.replicas),
        // Kamaji expects the version without the v.
        version: '{{ trimPrefix "v" .Values.version }}',
        dataStoreName: dataStore,
        addons: { coreDNS: {}, kubeProxy: {}, konnectivity: {} },
        kubelet: {
          // The CRD defaults this only when `kubelet` is absent.
          cgroupfs: 'systemd',
          configurationJSONPatches: kubeletPatches,
        },
        apiServer: { resources: { requests: { cpu: '100m', memory: '512Mi' } } },
        deployment: {
          topologySpreadConstraints: [
            {
              maxSkew: 1,
              topologyKey: 'kubernetes.io/hostname',
              // A rolling update adds a pod, and there may be no spare node for it.
              whenUnsatisfiable: 'ScheduleAnyway',
              labelSelector: { matchLabels: controlPlanePods(name) },
            },
          ],
        },
        network: { serviceType: 'LoadBalancer' },
      },
    },
    {
      ...infrastructure,
      // Kamaji provides the address. Without this annotation the provider would create a second one.
      metadata: { ...metadata, annotations: { 'cluster.x-k8s.io/managed-by': 'kamaji' } },
      spec: {},
    },
  ];
}
