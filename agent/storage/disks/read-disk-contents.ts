import type { DiskContents, DiskName } from '../../../core/node-agent/protocol.ts';
import { groupOf, poolsOf } from '../../../core/rack-spec/pools-of.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { DiskId } from '../../../rack/machines/matching/resolve-disk.ts';
import type { NodeAgentClient } from '../node-agent/node-agent-client.ts';
import { type DataDisk, resolveDataDisks } from './data-disks.ts';
import type { MachineDiskObservation } from './inspect-disks.ts';

export interface NonEmptyDataDisk extends DataDisk {
  /** The contents that Talos or the node agent found. */
  readonly held: DiskContents;
}

export type DiskContentsResult =
  /** Not known yet; a later read may tell. */
  | { readonly kind: 'unclear'; readonly reason: string }
  /** The disks belong, or may belong, to these active pools, so their contents are not leftovers. */
  | { readonly kind: 'pooled'; readonly pools: readonly string[] }
  | { readonly kind: 'refused'; readonly reasons: readonly string[] }
  /** Unused data disks that have contents. Empty when all disks are blank. */
  | { readonly kind: 'known'; readonly disks: readonly NonEmptyDataDisk[] };

/**
 * Finds the data disks of a machine that have contents which can be wiped now. Read-only. Throws the faults of
 * `NodeAgentClient`.
 */
export async function readDiskContents(
  entry: MachineSpec,
  observation: MachineDiskObservation,
  agent: Pick<NodeAgentClient, 'inspect'>,
  signal: AbortSignal,
): Promise<DiskContentsResult> {
  const { name } = entry;
  const pools = observation.linstor?.pools.filter(({ node }) => node === name) ?? [];
  const wanted = poolsOf(entry);
  const missing = wanted.filter((one) => pools.every((pool) => pool.name !== one.name));
  // The disks of a pool cannot be determined if its volume group is unknown or the pool is not in the rack file.
  const isUnknown = pools.some((pool) => pool.group === undefined || wanted.every((one) => one.name !== pool.name));
  if (isUnknown || missing.length === 0) return { kind: 'pooled', pools: pools.map((pool) => pool.name) };
  const known = resolveDataDisks({ ...entry, storage: missing.flatMap(({ disks }) => disks) }, observation);
  if (known.kind === 'unclear') return known;
  if (known.reasons.length > 0) return { kind: 'refused', reasons: known.reasons };

  const activeGroups = [...pools.map(({ group }) => group), ...wanted.map((one) => groupOf('local', one.name))];
  const names = known.disks.map(({ id }) => diskNameOf(id));
  const all = await agent.inspect(name, names, signal);
  const old = all.disks
    .filter(({ groups }) => !groups.some((group) => activeGroups.includes(group)))
    .map((disk) => disk.name);
  if (all.disks.length < names.length) return { kind: 'refused', reasons: all.obstacles };
  if (old.length === 0) return { kind: 'pooled', pools: [...new Set(all.disks.flatMap(({ groups }) => groups))] };
  // Inspect again without the disks of active pools: those are in use, which must not block wiping the others.
  const { disks, obstacles } = old.length === names.length ? all : await agent.inspect(name, old, signal);
  if (obstacles.length > 0) return { kind: 'refused', reasons: obstacles };
  return {
    kind: 'known',
    disks: known.disks.flatMap((one) => {
      const held = disks.find((disk) => isNamed(disk.name, one.id));
      return held === undefined || held.marks.length === 0 ? [] : [{ ...one, held }];
    }),
  };
}

/** Converts a disk ID to the form that the node agent protocol uses. */
export const diskNameOf = (id: DiskId): DiskName =>
  id.startsWith('serial ') ? { serial: id.slice('serial '.length) } : { wwid: id.slice('wwid '.length) };

const isNamed = (name: DiskName, id: DiskId) => Object.entries(name).some(([key, value]) => `${key} ${value}` === id);
