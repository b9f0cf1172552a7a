import type { z } from 'zod';
import type { Replica } from '../../core/storage/replica.ts';
import type { LayerAnswer, nodesAnswer, poolsAnswer, resourcesAnswer } from './linstor-answers.ts';

export interface StorageNode {
  readonly name: string;
  /** `ONLINE`, or why not. */
  readonly connection: string;
  /** Such as `DELETE` and `EVACUATE`. */
  readonly flags: readonly string[];
}

export interface StoragePool {
  readonly name: string;
  readonly node: string;
  readonly kind: string;
  /** The volume group or ZFS pool that it lies in. */
  readonly group?: string | undefined;
  /** Of a thin pool of LVM, which stops when either this or its data is full. */
  readonly metadataPercent?: number | undefined;
  /** Absent when its node does not say. */
  readonly freeBytes?: number;
  readonly totalBytes?: number;
  readonly problems: readonly string[];
}

/** What was seen in one look. */
export interface StorageReading {
  readonly nodes: readonly StorageNode[];
  readonly pools: readonly StoragePool[];
  readonly replicas: readonly Replica[];
}

export interface LinstorAnswers {
  readonly nodes: z.infer<typeof nodesAnswer>;
  readonly pools: z.infer<typeof poolsAnswer>;
  readonly resources: z.infer<typeof resourcesAnswer>;
}

/** Answers of LINSTOR in the words of this program. What it left out stays out: unknown is not well. */
export const storageReading = ({ nodes, pools, resources }: LinstorAnswers): StorageReading => ({
  nodes: nodes.map(({ name, connection_status: connection = 'UNKNOWN', flags }) => ({ name, connection, flags })),
  pools: pools.filter(({ provider_kind }) => provider_kind !== 'DISKLESS').map(poolOf),
  replicas: resources.map(replicaOf),
});

const poolOf = (pool: LinstorAnswers['pools'][number]): StoragePool => ({
  name: pool.storage_pool_name,
  node: pool.node_name,
  kind: pool.provider_kind,
  group: pool.props['StorDriver/StorPoolName']?.split('/')[0],
  metadataPercent: Number(pool.props['StorDriver/internal/lvmthin/thinPoolMetadataPercent']) || undefined,
  ...(pool.free_capacity === undefined ? {} : { freeBytes: pool.free_capacity * 1024 }),
  ...(pool.total_capacity === undefined ? {} : { totalBytes: pool.total_capacity * 1024 }),
  problems: pool.reports.map(({ message }) => message ?? 'LINSTOR has a report without words'),
});

function replicaOf({ name, node_name, flags, layer_object, volumes }: LinstorAnswers['resources'][number]): Replica {
  const drbd = layersOf(layer_object).find(({ type }) => type === 'DRBD');
  const minors = (drbd?.drbd?.drbd_volumes ?? []).map((one) => one.drbd_volume_definition?.minor_number);
  return {
    resource: name,
    node: node_name,
    flags,
    isDiskless: flags.includes('DISKLESS'),
    hasDrbd: drbd !== undefined,
    ...(drbd?.drbd?.promotion_score === 0 && { isUnusable: true }),
    minors: minors.filter((minor) => minor !== undefined),
    sizeBytes: bytesOf(drbd?.drbd?.drbd_volumes[0]?.usable_size_kib),
    connections: mapWords(drbd?.drbd?.connections ?? {}, ({ connected, message = 'not connected' }) =>
      connected ? 'Connected' : message,
    ),
    volumes: volumes.map(({ volume_number: number, state, storage_pool_name, allocated_size_kib }) => ({
      number,
      pool: storage_pool_name,
      allocatedBytes: bytesOf(allocated_size_kib),
      ...(state?.disk_state === undefined ? {} : { diskState: state.disk_state }),
      replication: mapWords(state?.replication_states ?? {}, ({ replication_state = 'unknown' }) => replication_state),
    })),
  };
}

/** LINSTOR says -1 of a size that it does not know. */
const bytesOf = (kib = -1) => (kib < 0 ? undefined : kib * 1024);

const layersOf = (layer: LayerAnswer): readonly LayerAnswer[] => [layer, ...(layer.children ?? []).flatMap(layersOf)];

const mapWords = <T>(record: Readonly<Record<string, T>>, word: (value: T) => string) =>
  Object.fromEntries(Object.entries(record).map(([name, value]) => [name, word(value)]));
