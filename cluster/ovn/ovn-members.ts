import { seconds } from '../../core/values/millis.ts';
import type { KubeClient } from '../kube/kube-client.ts';
import { digText } from '../kube/kube-object.ts';

const namespace = 'kube-system';
const container = 'ovn-central';
const sockets = { OVN_Northbound: '/var/run/ovn/ovnnb_db.ctl', OVN_Southbound: '/var/run/ovn/ovnsb_db.ctl' };

type Database = keyof typeof sockets;
type Client = Pick<KubeClient, 'list' | 'exec'>;

/** One of OVN's two Raft clusters, as its servers report it. */
export interface OvnCluster {
  readonly database: Database;
  /** Empty if no server responded. */
  readonly members: readonly { readonly id: string; readonly address: string }[];
  /** The pods whose server responded and follows a leader, the leader first. */
  readonly healthy: readonly string[];
}

const appctl = (client: Client, pod: string, database: Database, words: readonly string[], signal: AbortSignal) =>
  client.exec(
    { namespace, pod, container, words: ['ovn-appctl', '-t', sockets[database], ...words], deadline: seconds(15) },
    signal,
  );

/** Queries the OVN servers on all nodes but one. Empty if no other node has an OVN pod. */
export async function readOvnClusters(
  client: Client,
  exceptNode: string,
  signal: AbortSignal,
): Promise<readonly OvnCluster[]> {
  const pods = (await client.list('v1', 'Pod', namespace, signal))
    .filter(
      (pod) =>
        pod.metadata.labels?.['app'] === container && (digText(pod, 'spec', 'nodeName') ?? exceptNode) !== exceptNode,
    )
    .map(({ metadata }) => metadata.name);
  if (pods.length === 0) return [];
  const read = async (database: Database): Promise<OvnCluster> => {
    // A server that does not respond counts as unhealthy.
    const statusOf = (pod: string) =>
      appctl(client, pod, database, ['cluster/status', database], signal).catch(() => '');
    const servers = await Promise.all(pods.map(async (pod) => ({ pod, ...parseStatus(await statusOf(pod)) })));
    const healthy = servers
      .filter(({ isHealthy }) => isHealthy)
      .toSorted((a, b) => Number(b.isLeader) - Number(a.isLeader));
    const members = (healthy[0] ?? servers.find((one) => one.members.length > 0))?.members ?? [];
    return { database, members, healthy: healthy.map(({ pod }) => pod) };
  };
  return Promise.all([read('OVN_Northbound'), read('OVN_Southbound')]);
}

/** Asks the server in `pod` to remove a member. The removal is committed later. */
export const kickOvnMember = (
  client: Client,
  pod: string,
  database: Database,
  id: string,
  signal: AbortSignal,
): Promise<string> => appctl(client, pod, database, ['cluster/kick', database, id], signal);

/** Parses the output of `cluster/status`. */
function parseStatus(text: string) {
  const field = (name: string) => new RegExp(`^${name}: (.*)$`, 'm').exec(text)?.[1];
  const servers = text.matchAll(/^ +(\w{4}) \(\w{4} at \w+:\[?([^\s\]]+)\]?:\d+\)/gm);
  return {
    isHealthy: field('Status') === 'cluster member' && field('Leader') !== 'unknown',
    isLeader: field('Role') === 'leader',
    members: [...servers].map(([, id = '', address = '']) => ({ id, address })),
  };
}
