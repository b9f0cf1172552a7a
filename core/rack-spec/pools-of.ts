import type { DiskMatch } from './keys/disk-selector.ts';
import { defaultPool, type MachineStorage, type PoolKind } from './keys/storage.ts';

export interface PoolSpec {
  readonly name: string;
  readonly kind: PoolKind;
  readonly disks: readonly DiskMatch[];
  readonly mirror: boolean;
}

/** A class or machine, before or after class resolution. */
export interface PoolOwner {
  readonly storage?: Readonly<MachineStorage> | undefined;
  readonly pools?: readonly PoolSpec[] | undefined;
}

/** The pool formed by the bare selectors under `storage`. */
export const barePool = (disks: readonly DiskMatch[]): PoolSpec => ({
  name: defaultPool,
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
export const declaresPools = ({ storage = [], pools }: PoolOwner): boolean =>
  pools !== undefined || storage.some((one) => 'disks' in one);

/** Names a per-pool resource: `replicated` for the default pool, `replicated-fast` for the pool `fast`. */
export const forPool = (name: string, pool: string, joint = '-'): string =>
  pool === defaultPool ? name : `${name}${joint}${pool}`;

/** The volume group or ZFS pool that backs a pool. The prefix avoids collisions with others on the machine. */
export const groupOf = (driver: 'linstor' | 'local', pool: string): string => `${driver}_${pool}`;
