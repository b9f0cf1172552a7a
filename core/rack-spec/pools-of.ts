import type { DiskWish } from './keys/disk-selector.ts';
import { type MachineStorage, type PoolKind, usualPool } from './keys/storage.ts';

export interface PoolSpec {
  readonly name: string;
  readonly kind: PoolKind;
  readonly disks: readonly DiskWish[];
  readonly mirror: boolean;
}

/** A class or a machine, as it is written or after its class. */
export interface PoolOwner {
  readonly storage?: Readonly<MachineStorage> | undefined;
  readonly pools?: readonly PoolSpec[] | undefined;
}

/** What bare selectors under `storage` become together. */
export const barePool = (disks: readonly DiskWish[]): PoolSpec => ({
  name: usualPool,
  kind: 'lvm-thin',
  disks,
  mirror: false,
});

/** What the disks for data of a machine or a class become. */
export function poolsOf({ storage = [], pools }: PoolOwner): readonly PoolSpec[] {
  if (pools !== undefined) return pools;
  const bare = storage.flatMap((one) => ('disks' in one ? [] : [one]));
  const written = storage.flatMap((one) => ('disks' in one ? [{ ...one, disks: [one.disks].flat() }] : []));
  return bare.length === 0 ? written : [barePool(bare), ...written];
}

/** It says what its disks become, and not only which they are. */
export const namesPools = ({ storage = [], pools }: PoolOwner): boolean =>
  pools !== undefined || storage.some((one) => 'disks' in one);

/** A name for what each pool has one of: `replicated` for the usual pool, `replicated-fast` for the pool `fast`. */
export const forPool = (name: string, pool: string, joint = '-'): string =>
  pool === usualPool ? name : `${name}${joint}${pool}`;

/** The volume group or ZFS pool below a pool. Its prefix keeps it apart from what others have made on the machine. */
export const groupOf = (driver: 'linstor' | 'local', pool: string): string => `${driver}_${pool}`;
