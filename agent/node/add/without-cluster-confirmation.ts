import type { AddPolicy } from './run-node-add.ts';

/**
 * Drops the cluster name from `--confirm`. In `recover` that name approves a restore, so it must not also approve
 * wiping disks: each machine has to be named.
 */
export const withoutClusterConfirmation = ({ approval, ...options }: AddPolicy, cluster: string): AddPolicy => ({
  ...options,
  approval: { ...approval, confirm: approval.confirm.filter((name) => name !== cluster) },
});
