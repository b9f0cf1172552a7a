import { parseIpv4Subnet, subnetsOverlap } from '../../../core/values/ipv4.ts';
import type { KubeObject } from '../../kube/kube-object.ts';
import type { HelmValues } from '../component.ts';

/**
 * The range for Cilium's own router and Gateway addresses on each node. By default it takes them from the pod subnet,
 * where Kube-OVN would give the same addresses to pods. This is the first unused /16 after Kube-OVN's join subnet.
 */
export function ciliumOwnSubnet(usedSubnets: readonly string[]): string {
  const used = usedSubnets.flatMap((subnet) => parseIpv4Subnet(subnet) ?? []);
  const isFree = (candidate: string) => {
    const subnet = parseIpv4Subnet(candidate);
    return subnet !== undefined && !used.some((one) => subnetsOverlap(one, subnet));
  };
  return Array.from({ length: 63 }, (_, index) => `100.${65 + index}.0.0/16`).find(isFree) ?? '100.65.0.0/16';
}

/**
 * Values for chaining Cilium behind Kube-OVN, which provides pod interfaces and addresses. All are required: without
 * any one of them, pods have no network policies or no network.
 */
export const chainedValues = (usedSubnets: readonly string[]): HelmValues => ({
  ipam: {
    mode: 'cluster-pool',
    operator: { clusterPoolIPv4PodCIDRList: [ciliumOwnSubnet(usedSubnets)], clusterPoolIPv4MaskSize: 28 },
  },
  cni: { chainingMode: 'generic-veth', chainingTarget: 'kube-ovn', customConf: true, configMap: 'cni-configuration' },
  routingMode: 'native',
  autoDirectNodeRoutes: false,
  enableIPv4Masquerade: false,
  enableIPv6Masquerade: false,
  bpf: { masquerade: false },
  enableIdentityMark: false,
  devices: 'ovn0 genev_sys_6081',
  forceDeviceDetection: true,
  sctp: { enabled: true },
});

const daemon = { type: 'kube-ovn', server_socket: '/run/openvswitch/kube-ovn-daemon.sock' };

/** The CNI plugin chain that the kubelet calls for each pod. */
export const chainedConfig: KubeObject = {
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'cni-configuration', namespace: 'kube-system' },
  data: {
    'cni-config': JSON.stringify({
      name: 'generic-veth',
      cniVersion: '0.3.1',
      plugins: [
        { ...daemon, ipam: daemon },
        { type: 'portmap', snat: true, capabilities: { portMappings: true } },
        { type: 'cilium-cni' },
      ],
    }),
  },
};
