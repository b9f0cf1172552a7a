import { type PoolSpec, poolsOf } from '../../../core/rack-spec/pools-of.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { storageDisks } from '../../../rack/machines/choosing/resolve-disk.ts';
import { type DataDisks, type DiskLook, dataDisks } from './data-disks.ts';

/** The disks of one pool of a machine: none that another pool fits, too, and for a mirror pairs. Pure. */
export function poolDisks(entry: MachineSpec, pool: PoolSpec, look: DiskLook): DataDisks {
  const known = dataDisks({ ...entry, storage: pool.disks }, look);
  if (known.kind === 'unclear') return known;
  const disks = known.disks.map(({ disk }) => disk);
  const shared = poolsOf(entry)
    .filter(({ name }) => name !== pool.name)
    .flatMap((other) =>
      storageDisks(other.disks, disks).map(({ path }) => `${path} fits both ${pool.name} and ${other.name}`),
    );
  return { ...known, reasons: [...known.reasons, ...shared, ...(pool.mirror ? whyNoMirror(pool, disks.length) : [])] };
}

function whyNoMirror({ name, kind }: PoolSpec, disks: number): readonly string[] {
  if (kind === 'zfs') return disks % 2 === 0 ? [] : [`the mirror ${name} needs pairs of disks, and has ${disks}`];
  // LVM mends only a whole half: of a larger mirror, one dead disk could not be replaced by one new disk.
  return disks === 2 ? [] : [`the mirror ${name} of LVM needs exactly two disks, and has ${disks}`];
}
