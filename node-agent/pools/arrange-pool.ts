import type { DiskName, NodePool, PoolAnswer } from '../../core/node-agent/protocol.ts';
import { type Millis, minutes } from '../../core/values/millis.ts';
import { keepers } from '../keepers.ts';
import type { NodeWorld } from '../node-world.ts';
import { arrangeZpool } from '../zpools/arrange-zpool.ts';
import { comparePool } from './compare-pool.ts';
import { fillsItsGroup } from './judge-arrangement.ts';
import { beside } from './pool-commands.ts';

/** What a large disk takes to be copied while others use it, and more. */
const moving: Millis = minutes(3 * 24 * 60);

/**
 * Takes disks into a pool that is in use, mends its mirror, moves what lies on other disks to those that stay, and gives these back.
 * What was begun and broken off goes on. Fault `node/unread`.
 */
export async function arrangePool(world: NodeWorld, pool: NodePool, names: readonly DiskName[]): Promise<PoolAnswer> {
  if (pool.kind === 'zfs') return arrangeZpool(world, pool, names);
  const before = await comparePool(world, pool, names);
  if (before.obstacles.length > 0) return before;
  // LVM keeps others out by files, which the container of who makes the volumes has for itself: both have to use the same.
  const { word, absent } = pool.isLocal ? keepers.openebs : keepers.linstor;
  const keeper = await world.findProcess(word);
  if (keeper === undefined) return { ...before, obstacles: [absent] };
  for (const command of commandsFor(pool, before)) {
    const [program, ...args] = beside(keeper, command);
    const { exitCode, errors } = await world.run(program, args, moving);
    if (exitCode === 0 || isNothingToDo(errors)) continue;
    const after = await comparePool(world, pool, names);
    return { ...after, obstacles: [`${command.join(' ')}: ${errors.trim() || 'was ended'}`, ...after.obstacles] };
  }
  return comparePool(world, pool, names);
}

function commandsFor(pool: NodePool, { taken, given, degraded }: PoolAnswer): readonly (readonly string[])[] {
  const { group, volume } = pool;
  return [
    ...(taken.length === 0 ? [] : [['vgextend', group, ...taken.map(({ path }) => path)]]),
    ...(degraded ?? []).map((part) => ['lvconvert', '--yes', '--repair', `${group}/${part}`]),
    // Without force it refuses while anything still lies on the disk that is gone.
    ...(degraded === undefined ? [] : [['vgreduce', '--removemissing', group]]),
    ...given.flatMap(({ path }) => [
      ['pvmove', path],
      ['vgreduce', group, path],
      ['pvremove', path],
    ]),
    ...(fillsItsGroup(pool) ? [['lvextend', '--extents', '+100%FREE', `${group}/${volume}`]] : []),
  ];
}

/** LVM calls it an error when a disk has nothing to move, or a volume has its size already. */
const isNothingToDo = (errors: string) => /No data to move for|matches existing size|No size change/.test(errors);
