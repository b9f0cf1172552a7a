import { digText, internalAddresses, type KubeObject } from '../../cluster/index.ts';
import { parseIpv4 } from '../../core/values/ipv4.ts';
import { nodeNameOf } from '../../talos/adopt/index.ts';
import { type EtcdMember, listPresent, resourceKinds, type TalosClient } from '../../talos/index.ts';
import type { Member } from './survey.ts';

export const memberOfNode = (node: KubeObject): Member => ({
  name: nodeNameOf(node.metadata.name),
  role: node.metadata.labels?.['node-role.kubernetes.io/control-plane'] === undefined ? 'worker' : 'controlplane',
  addresses: internalAddresses(node),
  uuid: digText(node, 'status', 'nodeInfo', 'systemUUID') || undefined,
});

export const memberOfEtcd = ({ hostname, peerUrls }: EtcdMember): Member => ({
  name: nodeNameOf(hostname),
  role: 'controlplane',
  addresses: peerUrls.flatMap((url) => URL.parse(url)?.hostname ?? []),
});

/** The list is empty if discovery is off. */
export async function readDiscoveredMembers(client: Pick<TalosClient, 'cosiList'>): Promise<Member[]> {
  const members = (await listPresent(client, resourceKinds.members)) ?? [];
  return members.map(({ id, spec: { machineType, addresses } }) => ({
    name: nodeNameOf(id),
    role: machineType === 'worker' ? 'worker' : 'controlplane',
    addresses,
  }));
}

/** Merges the reports of one machine by name, and keeps the IPv4 addresses that are not a VIP. */
export function mergeMembers(reports: readonly Member[], vips: readonly string[]): Member[] {
  // An etcd member that never started has no name.
  const byName = Map.groupBy(
    reports,
    ({ name, addresses: [first = ''] }) => name || `member-${first.replaceAll('.', '-')}`,
  );
  return [...byName].map(([name, all]) => ({
    name,
    role: all.some(({ role }) => role === 'controlplane') ? 'controlplane' : 'worker',
    addresses: [...new Set(all.flatMap(({ addresses }) => addresses))].filter(
      (address) => parseIpv4(address) !== undefined && !vips.includes(address),
    ),
    uuid: all.find(({ uuid }) => uuid !== undefined)?.uuid,
  }));
}
