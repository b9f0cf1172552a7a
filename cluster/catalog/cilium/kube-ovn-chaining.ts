import type { KubeObject } from '../../kube/kube-object.ts';
import type { HelmValues } from '../component.ts';

/**
 * Values for chaining Cilium behind Kube-OVN, which provides pod interfaces and addresses. All are required: without
 * any one of them, pods have no network policies or no network.
 */
export const chainedValues: HelmValues = {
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
};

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
