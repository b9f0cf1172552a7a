import type { DiskWish } from './keys/disk-selector.ts';
import { type MachineStorage, type PoolKind, usualPool } from './keys/storage.ts';

export interface PoolSpec {
  readonly name: string;
  readonly kind: PoolKind;
  readonly disks: readonly DiskWish[];
  readonly mirror: boolean;
}

/** A class or machine, before or after class resolution. */
export interface PoolOwner {
  readonly storage?: Readonly<MachineStorage> | undefined;
  readonly pools?: readonly PoolSpec[] | undefined;
}

/** The pool formed by the bare selectors under `storage`. */
export const barePool = (disks: readonly DiskWish[]): PoolSpec => ({
  name: usualPool,
  kind: 'lvm-thin',
  disks,
  mirror: false,
});

/** The storage pools of a machine or class. */
export function poolsOf({ storage = [], pools }: PoolOwner): readonly PoolSpec[] {
  if (pools !== undefined) return pools;
  const bare = storage.flatMap((one) => ('disks' in one ? [] : [one]));
  const written = storage.flatMap((one) => ('disks' in one ? [{ ...one, disks: [one.disks].flat() }] : []));
  return bare.length === 0 ? written : [barePool(bare), ...written];
}

/** Whether it declares pools explicitly, rather than only bare selectors. */
export const namesPools = ({ storage = [], pools }: PoolOwner): boolean =>
  pools !== undefined || storage.some((one) => 'disks' in one);

/** Names a per-pool resource: `replicated` for the default pool, `replicated-fast` for the pool `fast`. */
export const forPool = (name: string, pool: string, joint = '-'): string =>
  pool === usualPool ? name : `${name}${joint}${pool}`;

/** The volume group or ZFS pool that backs a pool. The prefix avoids collisions with others on the machine. */
export const groupOf = (driver: 'linstor' | 'local', pool: string): string => `${driver}_${pool}`;
