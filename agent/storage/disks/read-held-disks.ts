import type { DiskName, HeldDisk } from '../../../core/node-agent/protocol.ts';
import { groupOf, poolsOf } from '../../../core/rack-spec/pools-of.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { DiskId } from '../../../rack/machines/choosing/resolve-disk.ts';
import type { NodeAgent } from '../node-agent/node-agent.ts';
import { type DataDisk, dataDisks } from './data-disks.ts';
import type { MachineLook } from './look-at-disks.ts';

export interface HeldDataDisk extends DataDisk {
  /** What the node agent found. */
  readonly held: HeldDisk;
}

export type HeldDisks =
  /** It may be known later. */
  | { readonly kind: 'unclear'; readonly reason: string }
  /** The disks are, or may be, those of these pools, so that nothing on them is old. */
  | { readonly kind: 'pooled'; readonly pools: readonly string[] }
  | { readonly kind: 'refused'; readonly reasons: readonly string[] }
  /** Nobody uses these disks for data, and each holds something; none when all are empty. */
  | { readonly kind: 'known'; readonly disks: readonly HeldDataDisk[] };

/** Which disks for data of a machine hold something that could be wiped now. Changes nothing. Faults: those of `NodeAgent`. */
export async function readHeldDisks(
  entry: MachineSpec,
  look: MachineLook,
  agent: Pick<NodeAgent, 'look'>,
  signal: AbortSignal,
): Promise<HeldDisks> {
  const { name } = entry;
  const pools = look.linstor?.pools.filter(({ node }) => node === name) ?? [];
  const wanted = poolsOf(entry);
  const missing = wanted.filter((one) => pools.every((pool) => pool.name !== one.name));
  // Nobody can tell the disks of a pool whose group is not known, or that the rack file does not have.
  const isUnknown = pools.some((pool) => pool.group === undefined || wanted.every((one) => one.name !== pool.name));
  if (isUnknown || missing.length === 0) return { kind: 'pooled', pools: pools.map((pool) => pool.name) };
  const known = dataDisks({ ...entry, storage: missing.flatMap(({ disks }) => disks) }, look);
  if (known.kind === 'unclear') return known;
  if (known.reasons.length > 0) return { kind: 'refused', reasons: known.reasons };

  const living = [...pools.map(({ group }) => group), ...wanted.map((one) => groupOf('local', one.name))];
  const names = known.disks.map(({ id }) => diskNameOf(id));
  const all = await agent.look(name, names, signal);
  const old = all.disks
    .filter(({ groups }) => !groups.some((group) => living.includes(group)))
    .map((disk) => disk.name);
  if (all.disks.length < names.length) return { kind: 'refused', reasons: all.obstacles };
  if (old.length === 0) return { kind: 'pooled', pools: [...new Set(all.disks.flatMap(({ groups }) => groups))] };
  // That a pool is in use is not in the way of the disks beside it.
  const { disks, obstacles } = old.length === names.length ? all : await agent.look(name, old, signal);
  if (obstacles.length > 0) return { kind: 'refused', reasons: obstacles };
  return {
    kind: 'known',
    disks: known.disks.flatMap((one) => {
      const held = disks.find((disk) => isNamed(disk.name, one.id));
      return held === undefined || held.marks.length === 0 ? [] : [{ ...one, held }];
    }),
  };
}

/** As the node agent is told of a disk. */
export const diskNameOf = (id: DiskId): DiskName =>
  id.startsWith('serial ') ? { serial: id.slice('serial '.length) } : { wwid: id.slice('wwid '.length) };

const isNamed = (name: DiskName, id: DiskId) => Object.entries(name).some(([key, value]) => `${key} ${value}` === id);
