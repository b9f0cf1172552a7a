import type { PoolKind } from '../../core/rack-spec/keys/storage.ts';
import { groupOf, type PoolSpec } from '../../core/rack-spec/pools-of.ts';

export interface LinstorRequest {
  readonly method: 'POST' | 'PUT' | 'DELETE';
  readonly path: string;
  readonly body?: object;
}

/** LINSTOR's provider kind for each pool kind. */
export const providers: Readonly<Record<PoolKind, string>> = { 'lvm-thin': 'LVM_THIN', lvm: 'LVM', zfs: 'ZFS' };

/** The name of a node's replication interface, and of the path between two such interfaces. */
export const replication = 'replication';

const replicaPath = (resource: string, node: string) => `/v1/resource-definitions/${resource}/resources/${node}`;

/** Builds LINSTOR REST requests that make changes. test/interop compares them with those of the official client. */
export const linstorRequests = {
  /**
   * LVM refuses a non-empty disk. ZFS is forced and overwrites whatever is at `paths`, which are passed unchanged to
   * `zpool create`.
   */
  makePool: (node: string, { name, kind }: Pick<PoolSpec, 'name' | 'kind'>, paths: readonly string[]) => ({
    method: 'POST',
    path: `/v1/physical-storage/${node}`,
    body: {
      provider_kind: providers[kind],
      device_paths: paths,
      // For a thin pool, LINSTOR adds the prefix itself.
      pool_name: kind === 'lvm-thin' ? name : groupOf('linstor', name),
      with_storage_pool: { name, props: {} },
    },
  }),
  adoptThinPool: (node: string, pool: string) => ({
    method: 'POST',
    path: `/v1/nodes/${node}/storage-pools`,
    body: {
      storage_pool_name: pool,
      provider_kind: providers['lvm-thin'],
      props: { 'StorDriver/StorPoolName': `${groupOf('linstor', pool)}/${pool}` },
    },
  }),
  /** Refused while the pool has a volume or snapshot. Does not touch the disks. */
  deletePool: (node: string, pool: string) => ({ method: 'DELETE', path: `/v1/nodes/${node}/storage-pools/${pool}` }),
  /** Deletes the data on this node. Its pods continue on the other replicas. */
  makeDiskless: (resource: string, node: string) => ({
    method: 'PUT',
    path: `${replicaPath(resource, node)}/toggle-disk/diskless`,
  }),
  /** Converts a diskless replica to diskful. `autoplace` does not consider such a node available. */
  fillPart: (resource: string, node: string, pool: string) => ({
    method: 'PUT',
    path: `${replicaPath(resource, node)}/toggle-disk/diskful/${pool}`,
  }),
  addCopy: (resource: string, node: string, pool: string) => ({
    method: 'POST',
    path: `/v1/resource-definitions/${resource}/resources`,
    body: [{ resource: { node_name: node, props: { StorPoolName: pool } } }],
  }),
  /** After a disk error, LINSTOR keeps a replica detached until this property is removed. */
  reattachReplica: (resource: string, node: string) => ({
    method: 'PUT',
    path: replicaPath(resource, node),
    body: { delete_props: ['DrbdOptions/SkipDisk'] },
  }),
  addAddress: (node: string, address: string) => ({
    method: 'POST',
    path: `/v1/nodes/${node}/net-interfaces`,
    body: { name: replication, address },
  }),
  setPath: (one: string, other: string) => ({
    method: 'PUT',
    path: `/v1/node-connections/${one}/${other}`,
    body: {
      override_props: Object.fromEntries([one, other].map((node) => [`Paths/${replication}/${node}`, replication])),
    },
  }),
} satisfies Record<string, (...given: never[]) => LinstorRequest>;
