import { type PoolSpec, poolsOf } from '../../../core/rack-spec/pools-of.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { storageDisks } from '../../../rack/machines/matching/resolve-disk.ts';
import { type DataDisks, type DiskObservation, resolveDataDisks } from './data-disks.ts';

/** Resolves the disks of one pool. Refuses disks that also match another pool, and a wrong disk count for a mirror. */
export function resolvePoolDisks(entry: MachineSpec, pool: PoolSpec, observation: DiskObservation): DataDisks {
  const known = resolveDataDisks({ ...entry, storage: pool.disks }, observation);
  if (known.kind === 'unclear') return known;
  const disks = known.disks.map(({ disk }) => disk);
  const shared = poolsOf(entry)
    .filter(({ name }) => name !== pool.name)
    .flatMap((other) =>
      storageDisks(other.disks, disks).map(
        ({ path }) => `${path} matches both pool ${pool.name} and pool ${other.name}`,
      ),
    );
  return {
    ...known,
    reasons: [...known.reasons, ...shared, ...(pool.mirror ? mirrorProblems(pool, disks.length) : [])],
  };
}

function mirrorProblems({ name, kind }: PoolSpec, disks: number): readonly string[] {
  if (kind === 'zfs') return disks % 2 === 0 ? [] : [`mirrored pool ${name} needs pairs of disks but has ${disks}`];
  // LVM repairs only a whole mirror leg. With more than two disks, one new disk could not replace one failed disk.
  return disks === 2 ? [] : [`mirrored LVM pool ${name} needs exactly two disks but has ${disks}`];
}
