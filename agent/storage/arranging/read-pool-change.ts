import type { PoolDisk } from '../../../core/node-agent/protocol.ts';
import { type DataDisk, type DiskLook } from '../disks/data-disks.ts';
import { poolDisks } from '../disks/pool-disks.ts';
import { diskNameOf } from '../disks/read-held-disks.ts';
import type { NodeAgent } from '../node-agent/node-agent.ts';
import { type MachinePool, nodePoolOf } from '../pools/machine-pool.ts';

export type PoolChange =
  /** Not known yet; a later read may tell. */
  | { readonly kind: 'unclear'; readonly reason: string }
  | { readonly kind: 'refused'; readonly reasons: readonly string[] }
  | KnownChange;

/** The disks that a pool must add and remove to use exactly those that `storage` selects (`wanted`). */
export interface KnownChange {
  readonly kind: 'known';
  readonly wanted: readonly DataDisk[];
  readonly taken: readonly DataDisk[];
  readonly given: readonly PoolDisk[];
  readonly mendsMirror: boolean;
  readonly hasIdleDisk: boolean;
}

export const isSettled = ({ taken, given, mendsMirror, hasIdleDisk }: KnownChange): boolean =>
  taken.length + given.length === 0 && !mendsMirror && !hasIdleDisk;

/** Compares the disks of a pool with those that the rack file selects. Read-only. Throws the faults of `NodeAgent`. */
export async function readPoolChange(
  of: MachinePool,
  look: DiskLook,
  agent: Pick<NodeAgent, 'compare'>,
  signal: AbortSignal,
): Promise<PoolChange> {
  const known = poolDisks(of.entry, of.pool, look);
  if (known.kind === 'unclear') return known;
  if (known.reasons.length > 0) return { kind: 'refused', reasons: known.reasons };
  const names = known.disks.map(({ id }) => diskNameOf(id));
  const answer = await agent.compare(of.entry.name, nodePoolOf(of), names, signal);
  const { taken, given, degraded, hasIdleDisk = false, obstacles } = answer;
  if (obstacles.length > 0) return { kind: 'refused', reasons: obstacles };
  const wanted = known.disks;
  return {
    kind: 'known',
    wanted,
    given,
    mendsMirror: degraded !== undefined,
    hasIdleDisk,
    taken: wanted.filter(({ disk }) => taken.some(({ path }) => path === disk.path)),
  };
}

/** Describes the change: `add /dev/sdc (serial A), remove /dev/sdb (serial B)`. */
export function renderChange({ taken, given, mendsMirror, hasIdleDisk }: KnownChange): string {
  const takes = taken.map(({ disk, id }) => `${disk.path} (${id})`);
  const gives = given.map(({ path, serial, wwid = 'no ID' }) => `${path} (${serial ?? wwid})`);
  return [
    ...(takes.length === 0 ? [] : [`add ${takes.join(', ')}`]),
    ...(mendsMirror ? ['start rebuilding the degraded mirror'] : []),
    ...(hasIdleDisk && gives.length === 0 ? ['extend onto a previously added disk'] : []),
    ...(gives.length === 0 ? [] : [`remove ${gives.join(', ')}`]),
  ].join(', ');
}
