import type { PoolKind } from '../../core/rack-spec/keys/storage.ts';
import { groupOf, type PoolSpec } from '../../core/rack-spec/pools-of.ts';

export interface LinstorOrder {
  readonly method: 'POST' | 'PUT' | 'DELETE';
  readonly path: string;
  readonly body?: object;
}

/** What LINSTOR calls the kinds of pools. */
export const providers: Readonly<Record<PoolKind, string>> = { 'lvm-thin': 'LVM_THIN', lvm: 'LVM', zfs: 'ZFS' };

/** The name of a node's address for replication, and of the path between two of those. */
export const replication = 'replication';

const partOf = (resource: string, node: string) => `/v1/resource-definitions/${resource}/resources/${node}`;

/** What LINSTOR's REST API is sent to change something. Its own client is asked for the same in test/interop. */
export const linstorOrders = {
  /** LVM refuses a disk that holds something. ZFS is forced, and takes whatever is at `paths`; they reach `zpool create` as they are. */
  makePool: (node: string, { name, kind }: Pick<PoolSpec, 'name' | 'kind'>, paths: readonly string[]) => ({
    method: 'POST',
    path: `/v1/physical-storage/${node}`,
    body: {
      provider_kind: providers[kind],
      device_paths: paths,
      // To the name of a thin pool it adds the prefix itself.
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
  /** Refused while a volume or a snapshot is in it. The disks stay as they are. */
  forgetPool: (node: string, pool: string) => ({ method: 'DELETE', path: `/v1/nodes/${node}/storage-pools/${pool}` }),
  /** Deletes the data on this node; its pods go on with the other copies. */
  dropCopy: (resource: string, node: string) => ({
    method: 'PUT',
    path: `${partOf(resource, node)}/toggle-disk/diskless`,
  }),
  /** For a node that has a part without data, which `autoplace` does not count as free. */
  fillPart: (resource: string, node: string, pool: string) => ({
    method: 'PUT',
    path: `${partOf(resource, node)}/toggle-disk/diskful/${pool}`,
  }),
  addCopy: (resource: string, node: string, pool: string) => ({
    method: 'POST',
    path: `/v1/resource-definitions/${resource}/resources`,
    body: [{ resource: { node_name: node, props: { StorPoolName: pool } } }],
  }),
  /** After an error of its disk LINSTOR leaves a copy detached until this mark is gone. */
  attachCopy: (resource: string, node: string) => ({
    method: 'PUT',
    path: partOf(resource, node),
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
} satisfies Record<string, (...given: never[]) => LinstorOrder>;
