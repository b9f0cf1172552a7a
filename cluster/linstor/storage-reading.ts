import type { z } from 'zod';
import type { Replica } from '../../core/storage/replica.ts';
import type { LayerResponse, nodesResponse, poolsResponse, resourcesResponse } from './linstor-responses.ts';

export interface StorageNode {
  readonly name: string;
  /** The connection status, such as `ONLINE`. */
  readonly connection: string;
  /** Such as `DELETE` and `EVACUATE`. */
  readonly flags: readonly string[];
}

export interface StoragePool {
  readonly name: string;
  readonly node: string;
  readonly kind: string;
  /** The backing volume group or ZFS pool. */
  readonly group?: string | undefined;
  /** LVM thin pools only. The pool stops when either metadata or data is full. */
  readonly metadataPercent?: number | undefined;
  /** Absent if the node does not report it. */
  readonly freeBytes?: number;
  readonly totalBytes?: number;
  readonly problems: readonly string[];
}

/** One reading of LINSTOR's state. */
export interface StorageReading {
  readonly nodes: readonly StorageNode[];
  readonly pools: readonly StoragePool[];
  readonly replicas: readonly Replica[];
}

export interface LinstorResponses {
  readonly nodes: z.infer<typeof nodesResponse>;
  readonly pools: z.infer<typeof poolsResponse>;
  readonly resources: z.infer<typeof resourcesResponse>;
}

/** Converts LINSTOR responses to a reading. Omitted states stay omitted, so that unknown is never taken as healthy. */
export const storageReading = ({ nodes, pools, resources }: LinstorResponses): StorageReading => ({
  nodes: nodes.map(({ name, connection_status: connection = 'UNKNOWN', flags }) => ({ name, connection, flags })),
  pools: pools.filter(({ provider_kind }) => provider_kind !== 'DISKLESS').map(poolOf),
  replicas: resources.map(replicaOf),
});

const poolOf = (pool: LinstorResponses['pools'][number]): StoragePool => ({
  name: pool.storage_pool_name,
  node: pool.node_name,
  kind: pool.provider_kind,
  group: pool.props['StorDriver/StorPoolName']?.split('/')[0],
  metadataPercent: Number(pool.props['StorDriver/internal/lvmthin/thinPoolMetadataPercent']) || undefined,
  ...(pool.free_capacity === undefined ? {} : { freeBytes: pool.free_capacity * 1024 }),
  ...(pool.total_capacity === undefined ? {} : { totalBytes: pool.total_capacity * 1024 }),
  problems: pool.reports.map(({ message }) => message ?? 'LINSTOR reports an error without a message'),
});

function replicaOf({
  name,
  node_name,
  flags,
  state: role,
  layer_object,
  volumes,
}: LinstorResponses['resources'][number]): Replica {
  const drbd = layersOf(layer_object).find(({ type }) => type === 'DRBD');
  const minors = (drbd?.drbd?.drbd_volumes ?? []).map((one) => one.drbd_volume_definition?.minor_number);
  return {
    resource: name,
    node: node_name,
    flags,
    isDiskless: flags.includes('DISKLESS'),
    hasDrbd: drbd !== undefined,
    ...(drbd?.drbd?.promotion_score === 0 && { isUnusable: true }),
    ...(drbd !== undefined && role?.in_use === true && { isPrimary: true }),
    minors: minors.filter((minor) => minor !== undefined),
    sizeBytes: bytesOf(drbd?.drbd?.drbd_volumes[0]?.usable_size_kib),
    connections: mapStates(drbd?.drbd?.connections ?? {}, ({ connected, message = 'not connected' }) =>
      connected ? 'Connected' : message,
    ),
    volumes: volumes.map(({ volume_number: number, state, storage_pool_name, allocated_size_kib }) => ({
      number,
      pool: storage_pool_name,
      allocatedBytes: bytesOf(allocated_size_kib),
      ...(state?.disk_state === undefined ? {} : { diskState: state.disk_state }),
      replication: mapStates(state?.replication_states ?? {}, ({ replication_state = 'unknown' }) => replication_state),
    })),
  };
}

/** LINSTOR reports an unknown size as -1. */
const bytesOf = (kib = -1) => (kib < 0 ? undefined : kib * 1024);

const layersOf = (layer: LayerResponse): readonly LayerResponse[] => [
  layer,
  ...(layer.children ?? []).flatMap(layersOf),
];

const mapStates = <T>(record: Readonly<Record<string, T>>, word: (value: T) => string) =>
  Object.fromEntries(Object.entries(record).map(([name, value]) => [name, word(value)]));
