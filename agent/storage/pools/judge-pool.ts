import { type NodeDisks, providers } from '../../../cluster/index.ts';
import type { Disk } from '../../../core/machines/machine.ts';
import type { SurveyAnswer } from '../../../core/node-agent/protocol.ts';
import { poolsOf } from '../../../core/rack-spec/pools-of.ts';
import { nodeTroubles } from '../../disruption/volumes/resource-troubles.ts';
import type { DataDisk } from '../disks/data-disks.ts';
import type { MachineLook } from '../disks/look-at-disks.ts';
import { poolDisks } from '../disks/pool-disks.ts';
import type { MachinePool } from './machine-pool.ts';

/** A machine's disks, plus what LINSTOR, the node agent or both report about this pool. */
export interface PoolLook extends MachineLook {
  readonly survey?: SurveyAnswer;
}

export type PoolVerdict =
  /** LINSTOR reports the pool with a size and no errors. For a local pool, the node agent reports it. */
  | { readonly kind: 'made' }
  /** The node has pools that are not in the rack file. */
  | { readonly kind: 'other'; readonly pools: readonly string[] }
  /** Not known yet; a later read may tell. */
  | { readonly kind: 'unclear'; readonly reason: string }
  | { readonly kind: 'refused'; readonly reasons: readonly string[] }
  /**
   * All selected disks. Either both sources report each as empty, or the pool exists and only needs to be registered in
   * LINSTOR.
   */
  | { readonly kind: 'free'; readonly disks: readonly DataDisk[] };

/** Decides whether a machine has a pool, or from which disks to create it: all that its selectors match, or none. */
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
      ? [`pool ${pool.name} exists but is not registered in LINSTOR, and it has volumes or uses other disks`]
      : []),
    ...(survey?.obstacles ?? []),
  ];
  if (reasons.length > 0) return { kind: 'refused', reasons };
  return isLocal && state !== 'absent' ? { kind: 'made' } : { kind: 'free', disks };
}

/** Returns `undefined` when LINSTOR does not have the pool and nothing there prevents creating it. */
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
    return { kind: 'refused', reasons: [`pool ${name} is of kind ${pool.kind}, not ${kind}`] };
  const [problem] = pool.problems;
  if (problem !== undefined)
    return { kind: 'unclear', reason: `LINSTOR reports an error for pool ${name}: ${problem}` };
  if ((pool.totalBytes ?? 0) > 0) return { kind: 'made' };
  return { kind: 'unclear', reason: `LINSTOR has not reported the size of pool ${name} yet` };
}

const whyNotFree = ({ pool }: MachinePool, disks: readonly DataDisk[], look: PoolLook): readonly string[] => [
  ...disks.flatMap(({ disk, id }) => {
    const why = obstacles.map((obstacle) => obstacle(disk, look)).find((found) => found !== undefined);
    return why === undefined ? [] : [`${disk.path} (${id}) ${why}`];
  }),
  ...(pool.mirror && new Set(disks.map(({ disk }) => disk.sizeBytes)).size > 1
    ? [`mirrored pool ${pool.name} needs disks of equal size`]
    : []),
];

/** Conditions that exclude a disk from a pool. The first match is reported. */
const obstacles: readonly ((disk: Disk, look: PoolLook) => string | undefined)[] = [
  ({ signatures }) => (signatures.length > 0 ? `holds ${signatures.join(', ')}` : undefined),
  ({ path }, { linstor }) =>
    linstor === undefined || linstor.free.some((free) => free.path === path)
      ? undefined
      : 'is not listed as free by LINSTOR: it is 1 GB or smaller, or holds data that Talos does not recognize',
  // Device paths change between boots, so check that Talos and LINSTOR mean the same disk.
  ({ path, sizeBytes, serial }, { linstor }) => {
    const free = linstor?.free.find((one) => one.path === path);
    const isOther = serial !== undefined && free?.serial !== undefined && free.serial !== serial;
    if (free === undefined || (BigInt(free.sizeBytes) === sizeBytes && !isOther)) return undefined;
    return `is a different disk in LINSTOR: ${free.sizeBytes} bytes${isOther ? `, serial ${free.serial}` : ''}`;
  },
];
