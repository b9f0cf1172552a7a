import type { Replica, StoragePool, StorageReading } from '../../cluster/index.ts';
import { linstorNodeProblems, resourceFindings } from '../disruption/volumes/resource-problems.ts';
import { type LineGroup, sortLinesBySeverity } from './sort-by-severity.ts';

/** A node, a pool on one node, or one replica of a volume. */
export interface StorageLine {
  readonly kind: 'node' | 'pool' | 'volume';
  readonly name: string;
  readonly node: string;
  /** The state that its own node reports, such as `ONLINE` or `UpToDate`. */
  readonly state: string;
  /** Pools only. */
  readonly freeBytes?: number;
  readonly totalBytes?: number;
  /** From two samples: how fast a pool fills or a replica syncs, and the time remaining at that rate. */
  readonly bytesPerSecond?: number;
  readonly secondsLeft?: number;
  /** The connection state by peer, as this node reports it (`sees`) and as the peer reports it (`seenAs`). */
  readonly sees?: Readonly<Record<string, string>>;
  readonly seenAs?: Readonly<Record<string, string>>;
  /** Empty when healthy. A replica lists the problems of its whole volume. */
  readonly troubles: readonly string[];
}

/** Below this free fraction a pool is reported. Writes to a full thin pool hang, so the warning must come early. */
const lowSpaceFraction = 0.1;

/** Builds the report lines for one reading, most severe first. */
export function storageReport(reading: StorageReading): readonly StorageLine[] {
  const { nodes, pools, replicas } = reading;
  return sortLinesBySeverity<StorageLine>([
    ...[...Map.groupBy(replicas, ({ resource }) => resource).values()].map((all) => volumeLines(all, reading)),
    ...pools.map((pool) => ({ lines: [poolLine(pool)] })),
    ...nodes.map(({ name, connection }) => ({
      lines: [
        { kind: 'node' as const, name, node: name, state: connection, troubles: linstorNodeProblems(name, nodes) },
      ],
    })),
  ]);
}

function volumeLines(replicas: readonly Replica[], { nodes }: StorageReading): LineGroup<StorageLine> {
  const diskfulCount = replicas.filter(({ isDiskless }) => !isDiskless).length;
  const isAlone = diskfulCount < 2 && replicas.some(({ hasDrbd }) => hasDrbd);
  const findings = resourceFindings(replicas, nodes);
  const problems = [
    ...replicas
      .filter(({ isStuckPrimary }) => isStuckPrimary)
      .map(({ node }) => `stuck Primary on ${node}, where it is not attached, so no other node can mount it`),
    ...findings.map(({ message }) => message),
    ...(isAlone ? ['the volume has no second DRBD replica'] : []),
  ];
  const lines = replicas.map((replica): StorageLine => {
    const peers = replicas.filter((peer) => peer !== replica);
    return {
      ...{ kind: 'volume', name: replica.resource, node: replica.node, state: stateOf(replica) },
      sees: Object.fromEntries(peers.map((peer) => [peer.node, linkStateOf(replica, peer)])),
      seenAs: Object.fromEntries(peers.map((peer) => [peer.node, linkStateOf(peer, replica)])),
      troubles: problems,
    };
  });
  return { lines, isStandAlone: findings.some(({ isStandAlone }) => isStandAlone) };
}

function stateOf({ hasDrbd, isDiskless, volumes }: Replica): string {
  if (!hasDrbd) return 'only copy';
  if (isDiskless) return 'without data';
  return [...new Set(volumes.map(({ diskState = 'unknown' }) => diskState))].join(', ') || 'unknown';
}

/**
 * The state of the link to a peer as one end reports it: the replication state if Connected, else the connection state.
 */
function linkStateOf({ connections, volumes }: Replica, { node }: Replica): string {
  const connection = connections[node] ?? 'unknown';
  if (connection !== 'Connected') return connection;
  return [...new Set(volumes.map(({ replication }) => replication[node] ?? 'unknown'))].join(', ');
}

function poolLine(pool: StoragePool): StorageLine {
  const { name, node, kind, freeBytes, totalBytes = 0 } = pool;
  return {
    ...{ kind: 'pool', name, node, state: kind },
    ...(freeBytes !== undefined && totalBytes > 0 && { freeBytes, totalBytes }),
    troubles: poolProblems(pool),
  };
}

/** Lists the problems of a pool; empty when it is healthy. */
export function poolProblems({
  node,
  freeBytes,
  totalBytes = 0,
  metadataPercent = 0,
  problems,
}: StoragePool): readonly string[] {
  if (freeBytes === undefined || totalBytes === 0) return [...problems, `${node} has not reported the free capacity`];
  return [
    ...problems,
    ...(freeBytes < totalBytes * lowSpaceFraction ? ['less than 10% of capacity is free'] : []),
    ...(metadataPercent > 100 * (1 - lowSpaceFraction) ? ['less than 10% of metadata space is free'] : []),
  ];
}
