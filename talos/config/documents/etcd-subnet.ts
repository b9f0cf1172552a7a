import { extraLinksOf } from '../../../core/rack-spec/keys/machine-network.ts';
import { subnetOf } from '../../../core/rack-spec/rack-network.ts';
import type { MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { isInSubnet } from '../../../core/values/ipv4.ts';

/**
 * Returns the value of `cluster.etcd.subnet`, which selects only etcd's advertised address and excludes the VIP.
 * `advertisedSubnets` would also restrict the listen addresses (`EtcdConfig.ListenSubnets` in Talos), so etcd would not
 * listen on the VIP, the only address at which Talos looks for the cluster while Kubernetes is down. With neither
 * setting, Talos advertises its first address, which may be a DHCP lease on an unrelated port.
 */
export function etcdSubnet(spec: RackSpec, { address, network }: MachineSpec): string {
  const { subnet: home } = subnetOf(spec, address);
  const { etcdSubnets = [home] } = spec.cluster;
  const others = extraLinksOf(network).flatMap((link) => link.address?.split('/')[0] ?? []);
  const known = [address, ...others];
  // DHCP addresses are not known here; in that case the rack file has a single subnet.
  return etcdSubnets.find((subnet) => known.some((one) => isInSubnet(one, subnet))) ?? etcdSubnets[0] ?? home;
}
