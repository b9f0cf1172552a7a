import type { AddWish } from './run-node-add.ts';

/** For `recover` the name of the cluster is the answer to a restore, and stands for no disk: each machine has to be named. */
export const machinesOnly = ({ approval, ...wish }: AddWish, cluster: string): AddWish => ({
  ...wish,
  approval: { ...approval, confirm: approval.confirm.filter((name) => name !== cluster) },
});
