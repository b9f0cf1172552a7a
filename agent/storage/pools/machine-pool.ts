import type { NodePool } from '../../../core/node-agent/protocol.ts';
import { forPool, groupOf, type PoolSpec, poolsOf } from '../../../core/rack-spec/pools-of.ts';
import type { MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';

/** One pool of one machine. */
export interface MachinePool {
  readonly entry: MachineSpec;
  readonly pool: PoolSpec;
  /** No LINSTOR knows of it. */
  readonly isLocal: boolean;
}

export const machinePools = (
  { storage }: Pick<RackSpec, 'storage'>,
  machines: readonly MachineSpec[],
): readonly MachinePool[] =>
  machines.flatMap((entry) => poolsOf(entry).map((pool) => ({ entry, pool, isLocal: storage?.driver === 'local' })));

/** `pool/n1` for the usual pool, `pool/n1/fast` for another one. */
export const stepIdOf = (kind: string, { entry, pool }: MachinePool): string =>
  forPool(`${kind}/${entry.name}`, pool.name, '/');

/** As the node agent is told of it. A thin pool has the name that LINSTOR gives it, or that OpenEBS looks for. */
export function nodePoolOf({ pool: { name, kind, mirror }, isLocal }: MachinePool): NodePool {
  const group = groupOf(isLocal ? 'local' : 'linstor', name);
  return { kind, group, volume: isLocal ? `${group}_thinpool` : name, mirror, isLocal };
}
