import type { NodePool } from '../../../core/node-agent/protocol.ts';
import { forPool, groupOf, type PoolSpec, poolsOf } from '../../../core/rack-spec/pools-of.ts';
import type { MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';

/** One pool of one machine. */
export interface MachinePool {
  readonly entry: MachineSpec;
  readonly pool: PoolSpec;
  /** The pool is not managed by LINSTOR. */
  readonly isLocal: boolean;
}

export const machinePools = (
  { storage }: Pick<RackSpec, 'storage'>,
  machines: readonly MachineSpec[],
): readonly MachinePool[] =>
  machines.flatMap((entry) => poolsOf(entry).map((pool) => ({ entry, pool, isLocal: storage?.driver === 'local' })));

/** Returns `pool/n1` for the default pool and `pool/n1/fast` for any other. */
export const poolStepId = (kind: string, { entry, pool }: MachinePool): string =>
  forPool(`${kind}/${entry.name}`, pool.name, '/');

/**
 * Converts a pool to the node agent's form. A thin pool gets the name that LINSTOR would give it or that OpenEBS
 * expects.
 */
export function nodePoolOf({ pool: { name, kind, mirror }, isLocal }: MachinePool): NodePool {
  const group = groupOf(isLocal ? 'local' : 'linstor', name);
  return { kind, group, volume: isLocal ? `${group}_thinpool` : name, mirror, isLocal };
}
