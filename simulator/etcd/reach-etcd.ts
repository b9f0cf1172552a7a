import { status } from '@grpc/grpc-js';
import { Refusal } from '../api/talos-call.ts';
import type { TalosNode } from '../node/talos-node.ts';
import { pace } from '../time/pace.ts';
import { aborted } from '../time/sleep-unless-aborted.ts';
import type { EtcdCluster, EtcdMember } from './sim-etcd.ts';

/** The local etcd member and its cluster. If etcd is not running, fails after five seconds, as Talos does. */
export async function connectLocalEtcd(
  node: TalosNode,
  signal: AbortSignal,
): Promise<{ readonly cluster: EtcdCluster; readonly member: EtcdMember }> {
  const cluster = node.host.fabric.etcd.byId(node.systemDisk?.install?.etcd?.clusterId ?? 0n);
  const member = cluster?.members.get(node.etcdMemberId ?? 0n);
  if (cluster !== undefined && member !== undefined) return { cluster, member };
  await node.host.clock.sleep(pace.etcdDialTimeout, signal);
  throw new Refusal(
    status.DEADLINE_EXCEEDED,
    'failed to create etcd client: error building etcd client: context deadline exceeded',
  );
}

/** The etcd cluster, reached through the endpoints that Talos knows. Hangs until the signal aborts if none responds. */
export async function connectEtcdCluster(node: TalosNode, signal: AbortSignal): Promise<EtcdCluster> {
  const cluster = locateEtcd(node);
  if (cluster !== undefined) return cluster;
  await aborted(signal);
  throw new Refusal(status.CANCELLED, 'context canceled');
}

/**
 * The etcd cluster, if the node can locate it. Talos learns etcd endpoints from cluster discovery, or from the
 * Kubernetes API if it has reached it since boot (EndpointController). Otherwise it knows only the VIP, on which etcd
 * does not listen when `cluster.etcd.advertisedSubnets` is set.
 */
export function locateEtcd({ host, config, systemDisk, knowsMembers }: TalosNode): EtcdCluster | undefined {
  const { fabric } = host;
  const own = fabric.etcd.byId(systemDisk?.install?.etcd?.clusterId ?? 0n);
  const cluster = own ?? fabric.etcd.running(config?.cluster.etcdCa?.crt);
  if (cluster === undefined || config === undefined || ![...cluster.members.values()].some(({ isUp }) => isUp)) {
    return undefined;
  }
  const { isDiscovered, isEtcdOnVip } = config.cluster;
  const knowsEndpoints = knowsMembers || (cluster.hasQuorum && fabric.planeFor(config) !== undefined);
  return isDiscovered || isEtcdOnVip || knowsEndpoints ? cluster : undefined;
}
