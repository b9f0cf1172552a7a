import type { Replica, StoragePool, StorageReading } from '../../cluster/index.ts';
import { nodeTroubles, resourceFindings } from '../disruption/volumes/resource-troubles.ts';
import { type LineGroup, worstFirst } from './worst-first.ts';

/** A node, a pool of one node, or one node's part of a volume. */
export interface StorageLine {
  readonly kind: 'node' | 'pool' | 'volume';
  readonly name: string;
  readonly node: string;
  /** What its own node says of it, such as `ONLINE` and `UpToDate`. */
  readonly state: string;
  /** Of a pool. */
  readonly freeBytes?: number;
  readonly totalBytes?: number;
  /** From two looks: how fast a pool or a copy is being filled, and when it is full at that pace. */
  readonly bytesPerSecond?: number;
  readonly secondsLeft?: number;
  /** What this node says of each other one that has a part of the volume, and what they say of it. */
  readonly sees?: Readonly<Record<string, string>>;
  readonly seenAs?: Readonly<Record<string, string>>;
  /** Empty when all is well; for a volume that of the whole volume. */
  readonly troubles: readonly string[];
}

/** Writes to a thin pool that is full hang, so that it is told while something can still be done. */
const scarce = 0.1;

/** Everything of one look, the worst first. */
export function storageReport(reading: StorageReading): readonly StorageLine[] {
  const { nodes, pools, replicas } = reading;
  return worstFirst<StorageLine>([
    ...[...Map.groupBy(replicas, ({ resource }) => resource).values()].map((all) => volumeLines(all, reading)),
    ...pools.map((pool) => ({ lines: [poolLine(pool)] })),
    ...nodes.map(({ name, connection }) => ({
      lines: [{ kind: 'node' as const, name, node: name, state: connection, troubles: nodeTroubles(name, nodes) }],
    })),
  ]);
}

function volumeLines(replicas: readonly Replica[], { nodes }: StorageReading): LineGroup<StorageLine> {
  const copies = replicas.filter(({ isDiskless }) => !isDiskless).length;
  const isAlone = copies < 2 && replicas.some(({ hasDrbd }) => hasDrbd);
  const findings = resourceFindings(replicas, nodes);
  const troubles = [...findings.map(({ message }) => message), ...(isAlone ? ['DRBD has no second copy of it'] : [])];
  const lines = replicas.map((replica): StorageLine => {
    const peers = replicas.filter((peer) => peer !== replica);
    return {
      ...{ kind: 'volume', name: replica.resource, node: replica.node, state: stateOf(replica) },
      sees: Object.fromEntries(peers.map((peer) => [peer.node, wordOf(replica, peer)])),
      seenAs: Object.fromEntries(peers.map((peer) => [peer.node, wordOf(peer, replica)])),
      troubles,
    };
  });
  return { lines, isStandAlone: findings.some(({ isStandAlone }) => isStandAlone) };
}

function stateOf({ hasDrbd, isDiskless, volumes }: Replica): string {
  if (!hasDrbd) return 'only copy';
  if (isDiskless) return 'without data';
  return [...new Set(volumes.map(({ diskState = 'unknown' }) => diskState))].join(', ') || 'unknown';
}

/** How one end calls the way to the other: `Established`, or what is in its place. */
function wordOf({ connections, volumes }: Replica, { node }: Replica): string {
  const connection = connections[node] ?? 'unknown';
  if (connection !== 'Connected') return connection;
  return [...new Set(volumes.map(({ replication }) => replication[node] ?? 'unknown'))].join(', ');
}

function poolLine(pool: StoragePool): StorageLine {
  const { name, node, kind, freeBytes, totalBytes = 0 } = pool;
  return {
    ...{ kind: 'pool', name, node, state: kind },
    ...(freeBytes !== undefined && totalBytes > 0 && { freeBytes, totalBytes }),
    troubles: poolTroubles(pool),
  };
}

/** Why a pool needs care; none when all is well. */
export function poolTroubles({
  node,
  freeBytes,
  totalBytes = 0,
  metadataPercent = 0,
  problems,
}: StoragePool): readonly string[] {
  if (freeBytes === undefined || totalBytes === 0) return [...problems, `${node} does not say how much is left`];
  return [
    ...problems,
    ...(freeBytes < totalBytes * scarce ? ['less than a tenth of it is left'] : []),
    ...(metadataPercent > 100 * (1 - scarce) ? ['less than a tenth of its metadata is left'] : []),
  ];
}
