import { parseIpv4Subnet, renderIpv4 } from '../../../core/values/ipv4.ts';
import type { Component } from '../component.ts';

/** Between nodes and pods. */
const joinSubnet = '100.64.0.0/16';

export const kubeOvn: Component = {
  id: 'kube-ovn',
  title: 'Kube-OVN',
  purpose: 'subnets and private networks of tenants, in a chain with Cilium',
  license: 'Apache-2.0',
  note: 'Addresses of pods cannot change afterwards.',
  chart: {
    repository: 'https://kubeovn.github.io/kube-ovn',
    name: 'kube-ovn',
    version: 'v1.15.10',
    digest: '3fd901d7c1ffd9de37a4a74ff7d9d09d7a30c3ba1e389eddeb7ee1b6d0e6b95d',
  },
  // Its own default; Talos lets every pod in there.
  namespace: { name: 'kube-system' },
  values: ({ controlPlanes, podSubnet, serviceSubnet }) => ({
    // Found by the chart itself, there would be one database for as many control planes as had joined by then.
    MASTER_NODES: controlPlanes.join(','),
    MASTER_NODES_LABEL: 'node-role.kubernetes.io/control-plane',
    // Talos has what it needs in the kernel, and a root that cannot be written.
    DISABLE_MODULES_MANAGEMENT: true,
    OPENVSWITCH_DIR: '/var/lib/openvswitch',
    OVN_DIR: '/var/lib/ovn',
    // After that of Cilium, which chains it.
    cni_conf: { MOUNT_LOCAL_BIN_DIR: false, CNI_CONFIG_PRIORITY: '10' },
    // Both are Cilium's.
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
        // All pods of the cluster are neighbours, and Linux keeps no more than 1,024 of those.
        sysctls: {
          'net.ipv4.neigh.default.gc_thresh1': '4096',
          'net.ipv4.neigh.default.gc_thresh2': '8192',
          'net.ipv4.neigh.default.gc_thresh3': '16384',
        },
      },
    },
  },
  images: ['docker.io/kubeovn/kube-ovn:v1.15.10', 'docker.io/kubeovn/vpc-nat-gateway:v1.15.10'],
  isKept: true,
};

/** The gateway of pods. */
export function firstHostOf(subnet: string): string {
  const parsed = parseIpv4Subnet(subnet);
  return parsed === undefined ? '' : renderIpv4(parsed.network + 1);
}
