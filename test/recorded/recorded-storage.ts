import { readFileSync } from 'node:fs';
import { nodesResponse, poolsResponse, resourcesResponse } from '../../cluster/linstor/linstor-responses.ts';
import { type StorageReading, storageReading } from '../../cluster/linstor/storage-reading.ts';
import type { Replica } from '../../core/storage/replica.ts';
import { linstorExchange } from '../../simulator/recordings/linstor-exchange.ts';

const linesOf = <Line>(file: string) =>
  readFileSync(`test/recorded/storage/${file}`, 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as Line);

/** The body of a recorded LINSTOR response. */
export const linstorAnswer = (name: string): unknown => linstorExchange(name).answer;

/** The result of parsing two recorded responses. */
export const linstorReading = (resources: string, nodes = 'nodes-online'): StorageReading =>
  storageReading({
    nodes: nodesResponse.parse(linstorAnswer(nodes)),
    pools: poolsResponse.parse(linstorAnswer('view-storage-pools')),
    resources: resourcesResponse.parse(linstorAnswer(resources)),
  });

interface DrbdStatus {
  readonly name: string;
  readonly devices: readonly { readonly volume: number; readonly 'disk-state': string; readonly client: boolean }[];
  readonly connections: readonly {
    readonly name: string;
    readonly 'connection-state': string;
    readonly peer_devices: readonly { readonly volume: number; readonly 'replication-state': string }[];
  }[];
}

/**
 * A recorded DRBD state as LINSTOR would report it with all nodes online. `number` is the prefix of a name such as
 * `05-link-to-one-secondary-cut`.
 */
export function drbdReading(number: string): StorageReading {
  const lines = linesOf<{ name: string; nodes: Readonly<Record<string, readonly DrbdStatus[]>> }>('drbd-status.jsonl');
  const { nodes = {} } = lines.find(({ name }) => name.startsWith(`${number}-`)) ?? {};
  return {
    pools: [],
    nodes: Object.keys(nodes).map((name) => ({ name, connection: 'ONLINE', flags: [] })),
    replicas: Object.entries(nodes).flatMap(([node, all]) => all.map((status) => replicaOf(node, status))),
  };
}

const replicaOf = (node: string, { name, devices, connections }: DrbdStatus): Replica => ({
  resource: name,
  node,
  flags: [],
  isDiskless: devices.every(({ client }) => client),
  hasDrbd: true,
  minors: [],
  connections: Object.fromEntries(connections.map((one) => [one.name, one['connection-state']])),
  volumes: devices.map(({ volume, 'disk-state': diskState }) => ({
    number: volume,
    diskState,
    replication: Object.fromEntries(
      connections.map((one) => [
        one.name,
        one.peer_devices.find((peer) => peer.volume === volume)?.['replication-state'] ?? 'unknown',
      ]),
    ),
  })),
});

/** The output of `drbdsetup events2` in a recorded state, by node. */
export function drbdEvents(number: string): ReadonlyMap<string, string> {
  const lines = linesOf<{ name: string; nodes: Readonly<Record<string, readonly string[]>> }>('drbd-events.jsonl');
  const found = lines.find(({ name }) => name.startsWith(`${number}-`));
  if (found === undefined) throw new Error(`no events of ${number} were recorded`);
  return new Map(Object.entries(found.nodes).map(([node, said]) => [node, said.join('\n')]));
}
