import type { DiskName, NodePool, PoolAnswer } from '../../core/node-agent/protocol.ts';
import { findDisks } from '../emptying/find-disks.ts';
import type { NodeWorld } from '../node-world.ts';
import { readNode } from '../reading/read-node.ts';
import { compareZpool } from '../zpools/arrange-zpool.ts';
import { judgeArrangement, poolDiskOf } from './judge-arrangement.ts';
import { readLayout } from './read-layout.ts';
import { whyNotEmpty } from './why-not-empty.ts';

/** Compares the disks of a pool with the desired ones. Read-only. Fault `node/unread`. */
export async function comparePool(world: NodeWorld, pool: NodePool, names: readonly DiskName[]): Promise<PoolAnswer> {
  if (pool.kind === 'zfs') return (await compareZpool(world, pool, names)).answer;
  const reading = await readNode(world);
  const { found, problems } = findDisks(names, reading.disks);
  const wanted = found.map(({ disk }) => disk);
  const { misfits = [], degraded = [] } = (await readLayout(world, reading, pool)) ?? {};
  const { taken, given, obstacles, hasLostDisk, hasIdleDisk } = judgeArrangement(reading, pool, wanted);
  return {
    taken: taken.map(poolDiskOf),
    given: given.map(poolDiskOf),
    ...(hasLostDisk && { degraded }),
    ...(hasIdleDisk && { hasIdleDisk }),
    obstacles: [...problems, ...misfits, ...obstacles, ...(await whyNotEmpty(world, taken))],
  };
}
