import { kickOvnMember, type OvnCluster, readOvnClusters, selectComponents } from '../../../cluster/index.ts';
import { type Gate, pass, wait } from '../../../core/plan/gate.ts';
import { blocked, done, type Step, todo } from '../../../core/plan/step.ts';
import type { MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';

type Node = Pick<MachineSpec, 'name' | 'address'>;

/** Whether the machine holds a member of OVN's databases, as every control plane does with Kube-OVN. */
export const runsOvn = ({ role }: MachineSpec, { platform, cluster }: RackSpec): boolean =>
  role === 'controlplane' && selectComponents(platform, cluster.cni).components.some(({ id }) => id === 'kube-ovn');

const ownMembers = ({ members }: OvnCluster, { address }: Node) => members.filter((one) => one.address === address);

/** Requires that a majority of the other members of both OVN databases is healthy. */
export const ovnQuorumGate = (node: Node, kube: UseKube): Gate => ({
  id: 'ovn-quorum',
  title: "OVN's databases keep quorum without the node",
  hint: 'Check the ovn-central pods in kube-system.',
  async check(_found, signal) {
    for (const cluster of await kube((client) => readOvnClusters(client, node.name, signal))) {
      const { database, members, healthy } = cluster;
      if (members.length === 0) return wait(`no server of ${database} responds`);
      const others = members.length - ownMembers(cluster, node).length;
      if (healthy.length <= others / 2)
        return wait(`${healthy.length} of the ${others} other members of ${database} are healthy`);
    }
    return pass;
  },
});

/**
 * Step that removes a control plane from OVN's databases. A stale member counts toward their quorum, and keeps a new
 * machine at the same address from joining.
 */
export function leaveOvn(node: Node, kube: UseKube, after: readonly string[], id = `leave-ovn/${node.name}`): Step {
  return {
    id,
    title: `Remove ${node.name} from OVN's databases`,
    machine: node.name,
    after,
    timeout: minutes(10),
    async check(_past, signal) {
      const clusters = await kube((client) => readOvnClusters(client, node.name, signal));
      const unknown = clusters.find(({ healthy }) => healthy.length === 0);
      if (unknown !== undefined) return blocked(`${unknown.database} has no healthy server on another node`);
      const listing = clusters.filter((one) => ownMembers(one, node).length > 0).map(({ database }) => database);
      return listing.length === 0 ? done : todo(`is a member of ${listing.join(' and ')}`);
    },
    apply: (_found, signal) =>
      kube(async (client) => {
        for (const cluster of await readOvnClusters(client, node.name, signal)) {
          const [[member], [server]] = [ownMembers(cluster, node), cluster.healthy];
          if (member !== undefined && server !== undefined)
            await kickOvnMember(client, server, cluster.database, member.id, signal);
        }
      }),
  };
}
