import { findDisks } from '../emptying/find-disks.ts';
import type { NodeWorld } from '../node-world.ts';
import type { DiskName, NodePool, PoolAnswer } from '../order.ts';
import type { BlockDevice } from '../reading/block-device.ts';
import { zpoolsOf } from '../reading/parse-signatures.ts';
import { readDisk, readNode } from '../reading/read-node.ts';
import { judgeArrangement, poolDiskOf } from './judge-arrangement.ts';
import { readLayout } from './read-layout.ts';
import { whyNotEmpty } from './why-not-empty.ts';

/** How the disks of a pool differ from those that it is to have. Writes nothing. Fault `node/unread`. */
export async function comparePool(world: NodeWorld, pool: NodePool, names: readonly DiskName[]): Promise<PoolAnswer> {
  const reading = await readNode(world);
  const { found, problems } = findDisks(names, reading.disks);
  const wanted = found.map(({ disk }) => disk);
  const { misfits = [], degraded = [] } = (await readLayout(world, reading, pool)) ?? {};
  if (pool.kind === 'zfs')
    return { taken: [], given: [], obstacles: [...problems, ...misfits, ...(await strangersTo(world, pool, wanted))] };
  const { taken, given, obstacles, hasLostDisk } = judgeArrangement(reading, pool, wanted);
  return {
    taken: taken.map(poolDiskOf),
    given: given.map(poolDiskOf),
    ...(hasLostDisk && { degraded }),
    obstacles: [...problems, ...misfits, ...obstacles, ...(await whyNotEmpty(world, taken))],
  };
}

async function strangersTo(
  world: NodeWorld,
  { group }: NodePool,
  disks: readonly BlockDevice[],
): Promise<readonly string[]> {
  const strangers: string[] = [];
  for (const disk of disks)
    if (!zpoolsOf((await readDisk(world, disk)).signatures).includes(group))
      strangers.push(
        `${disk.path} is not in ${group}, and only you change the disks of ZFS: by zpool add or zpool replace`,
      );
  return strangers;
}
