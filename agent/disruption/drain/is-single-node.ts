import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';

/**
 * A single-node cluster is never drained: its pods have nowhere to go and stop with the machine, and a
 * PodDisruptionBudget would block the drain forever.
 */
export const isSingleNode = ({ machines }: Pick<RackSpec, 'machines'>): boolean => machines.length === 1;
