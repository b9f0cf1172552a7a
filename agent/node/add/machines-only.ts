import type { AddWish } from './run-node-add.ts';

/**
 * Drops the cluster name from `--confirm`. In `recover` that name approves a restore, so it must not also approve
 * wiping disks: each machine has to be named.
 */
export const machinesOnly = ({ approval, ...wish }: AddWish, cluster: string): AddWish => ({
  ...wish,
  approval: { ...approval, confirm: approval.confirm.filter((name) => name !== cluster) },
});
