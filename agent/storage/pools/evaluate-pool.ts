import { type NodeDisks, providers } from '../../../cluster/index.ts';
import type { Disk } from '../../../core/machines/machine.ts';
import { isSameSerial } from '../../../core/machines/same-serial.ts';
import type { SurveyResponse } from '../../../core/node-agent/protocol.ts';
import { poolsOf } from '../../../core/rack-spec/pools-of.ts';
import { linstorNodeProblems } from '../../disruption/volumes/resource-problems.ts';
import type { DataDisk } from '../disks/data-disks.ts';
import type { MachineDiskObservation } from '../disks/inspect-disks.ts';
import { resolvePoolDisks } from '../disks/pool-disks.ts';
import type { MachinePool } from './machine-pool.ts';

/** A machine's disks, plus what LINSTOR, the node agent or both report about this pool. */
export interface PoolObservation extends MachineDiskObservation {
  readonly survey?: SurveyResponse;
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
export function evaluatePool(wanted: MachinePool, observation: PoolObservation): PoolVerdict {
  const { entry, pool, isLocal } = wanted;
  const { linstor, survey } = observation;
  const registered = linstor && evaluateRegisteredPool(wanted, linstor);
  if (registered !== undefined) return registered;
  const known = resolvePoolDisks(entry, pool, observation);
  if (known.kind === 'unclear') return known;
  const { disks } = known;
  const state = survey?.state ?? 'absent';
  const reasons = [
    ...known.reasons,
    ...(state === 'absent' ? unusableDiskReasons(wanted, disks, observation) : []),
    ...(state === 'used' && !isLocal
      ? [`pool ${pool.name} exists but is not registered in LINSTOR, and it has volumes or uses other disks`]
      : []),
    ...(survey?.obstacles ?? []),
  ];
  if (reasons.length > 0) return { kind: 'refused', reasons };
  return isLocal && state !== 'absent' ? { kind: 'made' } : { kind: 'free', disks };
}

/** Returns `undefined` when LINSTOR does not have the pool and nothing there prevents creating it. */
function evaluateRegisteredPool(
  { entry, pool: { name, kind } }: MachinePool,
  linstor: NodeDisks,
): PoolVerdict | undefined {
  const [nodeProblem] = linstorNodeProblems(entry.name, linstor.nodes);
  if (nodeProblem !== undefined) return { kind: 'unclear', reason: nodeProblem };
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

const unusableDiskReasons = (
  { pool }: MachinePool,
  disks: readonly DataDisk[],
  observation: PoolObservation,
): readonly string[] => [
  ...disks.flatMap(({ disk, id }) => {
    const why = diskBlockers.map((obstacle) => obstacle(disk, observation)).find((found) => found !== undefined);
    return why === undefined ? [] : [`${disk.path} (${id}) ${why}`];
  }),
  ...(pool.mirror && new Set(disks.map(({ disk }) => disk.sizeBytes)).size > 1
    ? [`mirrored pool ${pool.name} needs disks of equal size`]
    : []),
];

/** Conditions that exclude a disk from a pool. The first match is reported. */
const diskBlockers: readonly ((disk: Disk, observation: PoolObservation) => string | undefined)[] = [
  ({ signatures }) => (signatures.length > 0 ? `holds ${signatures.join(', ')}` : undefined),
  ({ path }, { linstor }) =>
    linstor === undefined || linstor.free.some((free) => free.path === path)
      ? undefined
      : 'is not listed as free by LINSTOR: it is 1 GB or smaller, or holds data that Talos does not recognize',
  // Device paths change between boots, so check that Talos and LINSTOR mean the same disk.
  ({ path, sizeBytes, serial }, { linstor }) => {
    const free = linstor?.free.find((one) => one.path === path);
    const isOther = serial !== undefined && free?.serial !== undefined && !isSameSerial(serial, free.serial);
    if (free === undefined || (BigInt(free.sizeBytes) === sizeBytes && !isOther)) return undefined;
    return `is a different disk in LINSTOR: ${free.sizeBytes} bytes${isOther ? `, serial ${free.serial}` : ''}`;
  },
];
