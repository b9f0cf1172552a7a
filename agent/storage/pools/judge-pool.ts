import { type NodeDisks, providers } from '../../../cluster/index.ts';
import type { Disk } from '../../../core/machines/machine.ts';
import type { SurveyAnswer } from '../../../core/node-agent/protocol.ts';
import { poolsOf } from '../../../core/rack-spec/pools-of.ts';
import { nodeTroubles } from '../../disruption/volumes/resource-troubles.ts';
import type { DataDisk } from '../disks/data-disks.ts';
import type { MachineLook } from '../disks/look-at-disks.ts';
import { poolDisks } from '../disks/pool-disks.ts';
import type { MachinePool } from './machine-pool.ts';

/** What a machine says of its disks, and who else is asked for this pool: LINSTOR, the node agent, or both. */
export interface PoolLook extends MachineLook {
  readonly survey?: SurveyAnswer;
}

export type PoolVerdict =
  /** LINSTOR shows it with its size and without a report; a local one, the node agent. */
  | { readonly kind: 'made' }
  /** Somebody has given the node other pools. */
  | { readonly kind: 'other'; readonly pools: readonly string[] }
  /** It may be known later. */
  | { readonly kind: 'unclear'; readonly reason: string }
  | { readonly kind: 'refused'; readonly reasons: readonly string[] }
  /** Both call each of these disks empty, or only LINSTOR is still to be told; they are all that the rack file names. */
  | { readonly kind: 'free'; readonly disks: readonly DataDisk[] };

/** Whether a machine has a pool, or of which disks it may be made: of all that its selectors fit, or of none. Pure. */
export function judgePool(wanted: MachinePool, look: PoolLook): PoolVerdict {
  const { entry, pool, isLocal } = wanted;
  const { linstor, survey } = look;
  const told = linstor && judgeRegistered(wanted, linstor);
  if (told !== undefined) return told;
  const known = poolDisks(entry, pool, look);
  if (known.kind === 'unclear') return known;
  const { disks } = known;
  const state = survey?.state ?? 'absent';
  const reasons = [
    ...known.reasons,
    ...(state === 'absent' ? whyNotFree(wanted, disks, look) : []),
    ...(state === 'used' && !isLocal
      ? [`a pool ${pool.name} is there that LINSTOR does not know, with volumes or on other disks`]
      : []),
    ...(survey?.obstacles ?? []),
  ];
  if (reasons.length > 0) return { kind: 'refused', reasons };
  return isLocal && state !== 'absent' ? { kind: 'made' } : { kind: 'free', disks };
}

/** `undefined` when LINSTOR lacks the pool, and has nothing against it. */
function judgeRegistered({ entry, pool: { name, kind } }: MachinePool, linstor: NodeDisks): PoolVerdict | undefined {
  const [trouble] = nodeTroubles(entry.name, linstor.nodes);
  if (trouble !== undefined) return { kind: 'unclear', reason: trouble };
  const pools = linstor.pools.filter(({ node }) => node === entry.name);
  const pool = pools.find((one) => one.name === name);
  if (pool === undefined) {
    const others = pools.map((one) => one.name).filter((one) => poolsOf(entry).every((ours) => ours.name !== one));
    return others.length > 0 ? { kind: 'other', pools: others } : undefined;
  }
  if (pool.kind !== providers[kind])
    return { kind: 'refused', reasons: [`its pool ${name} is ${pool.kind}, not ${kind}`] };
  const [problem] = pool.problems;
  if (problem !== undefined) return { kind: 'unclear', reason: `LINSTOR says of its pool ${name}: ${problem}` };
  if ((pool.totalBytes ?? 0) > 0) return { kind: 'made' };
  return { kind: 'unclear', reason: `LINSTOR does not say yet how large its pool ${name} is` };
}

const whyNotFree = ({ pool }: MachinePool, disks: readonly DataDisk[], look: PoolLook): readonly string[] => [
  ...disks.flatMap(({ disk, id }) => {
    const why = obstacles.map((obstacle) => obstacle(disk, look)).find((found) => found !== undefined);
    return why === undefined ? [] : [`${disk.path} (${id}) ${why}`];
  }),
  ...(pool.mirror && new Set(disks.map(({ disk }) => disk.sizeBytes)).size > 1
    ? [`the mirror ${pool.name} needs disks of one size`]
    : []),
];

/** What keeps a disk out of a pool; the first that holds is told. */
const obstacles: readonly ((disk: Disk, look: PoolLook) => string | undefined)[] = [
  ({ signatures }) => (signatures.length > 0 ? `holds ${signatures.join(', ')}` : undefined),
  ({ path }, { linstor }) =>
    linstor === undefined || linstor.free.some((free) => free.path === path)
      ? undefined
      : 'is not free for LINSTOR: it has no more than 1 GB, or holds something that Talos does not know',
  // Paths change between boots: the two have to speak of the same disk.
  ({ path, sizeBytes, serial }, { linstor }) => {
    const free = linstor?.free.find((one) => one.path === path);
    const isOther = serial !== undefined && free?.serial !== undefined && free.serial !== serial;
    if (free === undefined || (BigInt(free.sizeBytes) === sizeBytes && !isOther)) return undefined;
    return `is another disk for LINSTOR: ${free.sizeBytes} bytes${isOther ? `, serial ${free.serial}` : ''}`;
  },
];
