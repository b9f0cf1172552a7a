import type { PoolDisk } from '../../../core/node-agent/protocol.ts';
import { type DataDisk, type DiskLook } from '../disks/data-disks.ts';
import { poolDisks } from '../disks/pool-disks.ts';
import { diskNameOf } from '../disks/read-held-disks.ts';
import type { NodeAgent } from '../node-agent/node-agent.ts';
import { type MachinePool, nodePoolOf } from '../pools/machine-pool.ts';

export type PoolChange =
  /** It may be known later. */
  | { readonly kind: 'unclear'; readonly reason: string }
  | { readonly kind: 'refused'; readonly reasons: readonly string[] }
  | KnownChange;

/** What a pool has to take and to give back to lie on exactly the disks that `storage` names (`wanted`); nothing when it does. */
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

/** How the disks of a machine's pool differ from those that the rack file names. Changes nothing. Faults: those of `NodeAgent`. */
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

/** In words: `takes /dev/sdc (serial A), gives back /dev/sdb (serial B)`. */
export function renderChange({ taken, given, mendsMirror, hasIdleDisk }: KnownChange): string {
  const takes = taken.map(({ disk, id }) => `${disk.path} (${id})`);
  const gives = given.map(({ path, serial, wwid = 'nameless' }) => `${path} (${serial ?? wwid})`);
  return [
    ...(takes.length === 0 ? [] : [`takes ${takes.join(', ')}`]),
    ...(mendsMirror ? ['begins to fill the half that its mirror has lost'] : []),
    ...(hasIdleDisk && gives.length === 0 ? ['grows onto a disk that it has taken before'] : []),
    ...(gives.length === 0 ? [] : [`gives back ${gives.join(', ')}`]),
  ].join(', ');
}
