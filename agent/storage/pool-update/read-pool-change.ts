import type { PoolDisk } from '../../../core/node-agent/protocol.ts';
import { type DataDisk, type DiskObservation } from '../disks/data-disks.ts';
import { resolvePoolDisks } from '../disks/pool-disks.ts';
import { diskNameOf } from '../disks/read-disk-contents.ts';
import type { NodeAgentClient } from '../node-agent/node-agent-client.ts';
import { type MachinePool, nodePoolOf } from '../pools/machine-pool.ts';

export type PoolChange =
  /** Not known yet; a later read may tell. */
  | { readonly kind: 'unclear'; readonly reason: string }
  | { readonly kind: 'refused'; readonly reasons: readonly string[] }
  | KnownPoolChange;

/** The disks that a pool must add and remove to use exactly those that `storage` selects (`wanted`). */
export interface KnownPoolChange {
  readonly kind: 'known';
  readonly wanted: readonly DataDisk[];
  readonly taken: readonly DataDisk[];
  readonly given: readonly PoolDisk[];
  readonly repairsMirror: boolean;
  readonly hasIdleDisk: boolean;
}

export const isPoolUpToDate = ({ taken, given, repairsMirror, hasIdleDisk }: KnownPoolChange): boolean =>
  taken.length + given.length === 0 && !repairsMirror && !hasIdleDisk;

/** Compares the disks of a pool with those that the rack file selects. Read-only. Throws the faults of `NodeAgentClient`. */
export async function readPoolChange(
  of: MachinePool,
  observation: DiskObservation,
  agent: Pick<NodeAgentClient, 'compare'>,
  signal: AbortSignal,
): Promise<PoolChange> {
  const known = resolvePoolDisks(of.entry, of.pool, observation);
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
    repairsMirror: degraded !== undefined,
    hasIdleDisk,
    taken: wanted.filter(({ disk }) => taken.some(({ path }) => path === disk.path)),
  };
}

/** Describes the change: `add /dev/sdc (serial A), remove /dev/sdb (serial B)`. */
export function describePoolChange({ taken, given, repairsMirror, hasIdleDisk }: KnownPoolChange): string {
  const added = taken.map(({ disk, id }) => `${disk.path} (${id})`);
  const removed = given.map(({ path, serial, wwid = 'no ID' }) => `${path} (${serial ?? wwid})`);
  return [
    ...(added.length === 0 ? [] : [`add ${added.join(', ')}`]),
    ...(repairsMirror ? ['start rebuilding the degraded mirror'] : []),
    ...(hasIdleDisk && removed.length === 0 ? ['extend onto a previously added disk'] : []),
    ...(removed.length === 0 ? [] : [`remove ${removed.join(', ')}`]),
  ].join(', ');
}
