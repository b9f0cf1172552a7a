import { subnetsOf } from '../../core/rack-spec/rack-network.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import type { KubeObject } from '../kube/kube-object.ts';
import { lineageOf, tenantNamespace } from './tenant-path.ts';

/** The label that names the tenant on its namespace. */
export const tenantLabel = 'rackwright.dev/tenant';
/** A namespace has this label for its own tenant and for each ancestor. */
export const insideLabel = (path: string): string => `tenant.rackwright.dev/${path}`;

// Cilium's label keys for a pod's namespace and for that namespace's labels.
const namespaceOfPod = 'k8s:io.kubernetes.pod.namespace';
const labelOfNamespace = (label: string) => `k8s:io.cilium.k8s.namespace.labels.${label}`;

const inNamespace = (name: string) => ({ matchLabels: { [namespaceOfPod]: name } });
const ports = (...wanted: readonly (readonly [port: number, protocol: 'TCP' | 'UDP'])[]) => [
  { ports: wanted.map(([port, protocol]) => ({ port: String(port), protocol })) },
];

/**
 * The network policy of a tenant. Ingress: from itself, its ancestors and the platform. Egress: to itself, its
 * descendants, DNS, the Kubernetes API, S3, and the world except the machines and their BMCs. Everything else is
 * denied.
 */
export function tenantPolicy(path: string, { network, machines }: RackSpec): KubeObject {
  const namespace = tenantNamespace(path);
  const controllers = machines.flatMap(({ bmc }) => (bmc === undefined ? [] : `${bmc.address}/32`));
  return {
    apiVersion: 'cilium.io/v2',
    kind: 'CiliumNetworkPolicy',
    metadata: { name: 'tenant', namespace },
    spec: {
      endpointSelector: {},
      ingress: [
        {
          fromEndpoints: [
            ...lineageOf(path).map((one) => inNamespace(tenantNamespace(one))),
            {
              matchExpressions: [
                // Without this, the selector would also match external traffic.
                { key: namespaceOfPod, operator: 'Exists' },
                { key: labelOfNamespace(tenantLabel), operator: 'DoesNotExist' },
              ],
            },
          ],
        },
      ],
      egress: [
        { toEndpoints: [{ matchExpressions: [{ key: labelOfNamespace(insideLabel(path)), operator: 'Exists' }] }] },
        {
          toEndpoints: [{ matchLabels: { [namespaceOfPod]: 'kube-system', 'k8s:k8s-app': 'kube-dns' } }],
          toPorts: ports([53, 'UDP'], [53, 'TCP']),
        },
        // Only this port, because Talos and etcd listen on the same machines.
        { toEntities: ['kube-apiserver'], toPorts: ports([6443, 'TCP']) },
        { toEndpoints: [inNamespace('seaweedfs')], toPorts: ports([8333, 'TCP']) },
        {
          toCIDRSet: [
            {
              cidr: '0.0.0.0/0',
              except: [...new Set([...subnetsOf({ network }).map(({ subnet }) => subnet), ...controllers])],
            },
          ],
        },
      ],
    },
  };
}
