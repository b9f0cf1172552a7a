import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { ciliumOwnSubnet } from '../catalog/cilium/kube-ovn-chaining.ts';
import { joinSubnet } from '../catalog/kube-ovn/kube-ovn.ts';
import { machineSubnets } from '../catalog/machine-subnets.ts';
import { platformFacts } from '../catalog/platform-facts.ts';
import { selectComponents } from '../catalog/select-components.ts';
import type { KubeObject } from '../kube/kube-object.ts';
import { lineageOf, tenantNamespace } from './tenant-path.ts';

/** The label that names the tenant on its namespace. */
export const tenantLabel = 'rackwright.dev/tenant';
/** A namespace has this label for its own tenant and for each ancestor. */
export const insideLabel = (path: string): string => `tenant.rackwright.dev/${path}`;

// Cilium's label keys for a pod's namespace and for that namespace's labels.
const namespaceOfPod = 'k8s:io.kubernetes.pod.namespace';
const labelOfNamespace = (label: string) => `k8s:io.cilium.k8s.namespace.labels.${label}`;

const linkLocal = '169.254.0.0/16';

const inNamespace = (name: string) => ({ matchLabels: { [namespaceOfPod]: name } });
const ports = (...wanted: readonly (readonly [port: number, protocol: 'TCP' | 'UDP'])[]) => [
  { ports: wanted.map(([port, protocol]) => ({ port: String(port), protocol })) },
];

/**
 * The network policy of a tenant. Ingress: from itself, its ancestors, the platform and Gateways. Egress: to itself, its
 * descendants, DNS, the Kubernetes API, S3, and the world except the machines and their BMCs. Everything else is
 * denied.
 */
export function tenantPolicy(path: string, spec: RackSpec): KubeObject {
  const namespace = tenantNamespace(path);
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
        // Cilium's Gateway API proxy has this identity instead of a pod's.
        { fromEntities: ['ingress'] },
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
        { toCIDRSet: [{ cidr: '0.0.0.0/0', except: blockedRanges(spec) }] },
      ],
    },
  };
}

/** Cilium recognizes a node only by its Kubernetes address. Its other addresses would count as the internet. */
function blockedRanges(spec: RackSpec): readonly string[] {
  const { has, usedSubnets } = platformFacts(spec, selectComponents(spec.platform, spec.cluster.cni).components);
  const bmcs = spec.machines.flatMap(({ bmc }) => (bmc === undefined ? [] : `${bmc.address}/32`));
  const overlay = has('kube-ovn') ? [joinSubnet, ciliumOwnSubnet(usedSubnets)] : [];
  return [...new Set([...machineSubnets(spec), ...bmcs, ...overlay, linkLocal])];
}
