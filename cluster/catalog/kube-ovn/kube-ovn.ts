import { parseIpv4Subnet, renderIpv4 } from '../../../core/values/ipv4.ts';
import type { Component } from '../component.ts';

/** The subnet that connects nodes to pods. */
export const joinSubnet = '100.64.0.0/16';

export const kubeOvn: Component = {
  id: 'kube-ovn',
  title: 'Kube-OVN',
  purpose: 'tenant subnets and private networks, chained with Cilium',
  license: 'Apache-2.0',
  kubernetes: { min: '1.29' },
  note: 'The pod subnet cannot be changed later.',
  chart: {
    repository: 'https://kubeovn.github.io/kube-ovn',
    name: 'kube-ovn',
    version: 'v1.15.24',
    digest: '585124ea50b23d3216bd47f9b1df48a6d026e4954f2177609f191c2231b561b1',
  },
  // The chart's default. Talos admits privileged pods there.
  namespace: { name: 'kube-system' },
  values: ({ controlPlanes, podSubnet, serviceSubnet }) => ({
    // If the chart discovered them, it would run a database only on the control planes that had joined by then.
    MASTER_NODES: controlPlanes.join(','),
    MASTER_NODES_LABEL: 'node-role.kubernetes.io/control-plane',
    // Talos has the modules built in, and its root file system is read-only.
    DISABLE_MODULES_MANAGEMENT: true,
    OPENVSWITCH_DIR: '/var/lib/openvswitch',
    OVN_DIR: '/var/lib/ovn',
    // Sorts after Cilium's CNI config, which chains it.
    cni_conf: { MOUNT_LOCAL_BIN_DIR: false, CNI_CONFIG_PRIORITY: '10' },
    // Cilium provides network policies and load balancing.
    func: { ENABLE_NP: false, ENABLE_LB: false },
    networking: { ENABLE_SSL: true },
    ipv4: {
      POD_CIDR: podSubnet,
      POD_GATEWAY: firstHostOf(podSubnet),
      SVC_CIDR: serviceSubnet,
      JOIN_CIDR: joinSubnet,
    },
  }),
  needs: ['cilium'],
  provides: 'network',
  node: {
    longestPodPrefix: 20,
    ownSubnet: joinSubnet,
    config: {
      machine: {
        // All pods are ARP neighbors, and Linux keeps at most 1,024 entries by default.
        sysctls: {
          'net.ipv4.neigh.default.gc_thresh1': '4096',
          'net.ipv4.neigh.default.gc_thresh2': '8192',
          'net.ipv4.neigh.default.gc_thresh3': '16384',
        },
      },
    },
  },
  images: ['docker.io/kubeovn/kube-ovn:v1.15.24', 'docker.io/kubeovn/vpc-nat-gateway:v1.15.24'],
  isRetained: true,
};

/** Returns the first host address of a subnet, which is the pod gateway. */
export function firstHostOf(subnet: string): string {
  const parsed = parseIpv4Subnet(subnet);
  return parsed === undefined ? '' : renderIpv4(parsed.network + 1);
}
