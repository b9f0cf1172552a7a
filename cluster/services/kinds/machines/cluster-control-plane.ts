import type { KubeObject } from '../../../kube/kube-object.ts';
import { unquoted } from '../../chart/template-text.ts';

interface ControlPlane {
  /** Of the cluster, too. */
  readonly name: string;
  readonly namespace: string;
  readonly values: Readonly<Record<'replicas' | 'podSubnet' | 'serviceSubnet', string>>;
  readonly dataStore: string;
}

const controlPlane = { apiVersion: 'controlplane.cluster.x-k8s.io/v1alpha1', kind: 'KamajiControlPlane' };
const infrastructure = { apiVersion: 'infrastructure.cluster.x-k8s.io/v1alpha1', kind: 'KubevirtCluster' };

export const controlPlaneReady = { ...controlPlane, field: 'status.ready', is: true } as const;

/** What Kamaji puts on the pods of a control plane. */
export const controlPlanePods = (name: string) => ({ 'kamaji.clastix.io/name': name });

/** A cluster whose control plane runs as pods here, with an address of its own. */
export function controlPlaneObjects(wish: ControlPlane): readonly KubeObject[] {
  const { name, namespace, values, dataStore } = wish;
  const { podSubnet: pods, serviceSubnet: services } = values;
  const metadata = { name, namespace };
  return [
    {
      apiVersion: 'cluster.x-k8s.io/v1beta1',
      kind: 'Cluster',
      metadata,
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
        // Its own form, without the v.
        version: '{{ trimPrefix "v" .Values.version }}',
        dataStoreName: dataStore,
        addons: { coreDNS: {}, kubeProxy: {}, konnectivity: {} },
        apiServer: { resources: { requests: { cpu: '100m', memory: '512Mi' } } },
        deployment: {
          topologySpreadConstraints: [
            {
              maxSkew: 1,
              topologyKey: 'kubernetes.io/hostname',
              // It is replaced by one more, for which there may be no other node.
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
      // The address comes from Kamaji. Without this line the provider would make a second one.
      metadata: { ...metadata, annotations: { 'cluster.x-k8s.io/managed-by': 'kamaji' } },
      spec: {},
    },
  ];
}
