import type { DiskName, NodePool, PoolAnswer } from '../../core/node-agent/protocol.ts';
import { minutes } from '../../core/values/millis.ts';
import { findDisks } from '../emptying/find-disks.ts';
import type { NodeWorld } from '../node-world.ts';
import { poolDiskOf } from '../pools/judge-arrangement.ts';
import { zpool } from '../pools/pool-commands.ts';
import { readLayout } from '../pools/read-layout.ts';
import { whyNotEmpty } from '../pools/why-not-empty.ts';
import { readNode } from '../reading/read-node.ts';
import { judgeZpool, type ZpoolChange } from './judge-zpool.ts';
import { readLeaves } from './read-zpool.ts';

/**
 * Compares the disks of a ZFS pool with these and returns the commands that would change it. Read-only. Fault
 * `node/unread`.
 */
export async function compareZpool(
  world: NodeWorld,
  pool: NodePool,
  names: readonly DiskName[],
): Promise<Pick<ZpoolChange, 'commands'> & { readonly answer: PoolAnswer }> {
  const reading = await readNode(world);
  const { found, problems } = findDisks(names, reading.disks);
  const layout = await readLayout(world, reading, pool);
  if (layout === undefined)
    return { commands: [], answer: { taken: [], given: [], obstacles: [`ZFS pool ${pool.group} does not exist`] } };
  const wanted = found.map(({ disk }) => disk);
  const { taken, given, dead, commands, obstacles } = judgeZpool(pool, await readLeaves(world, pool.group), {
    ...reading,
    wanted,
  });
  const answer = {
    taken: taken.map(poolDiskOf),
    given: given.map(poolDiskOf),
    ...(dead.length > 0 && { degraded: dead }),
    obstacles: [...problems, ...layout.misfits, ...obstacles, ...(await whyNotEmpty(world, taken))],
  };
  return { answer, commands };
}

/**
 * Adds and replaces disks online and waits for the resilver. A disk stays in `given` until ZFS has detached it. Fault
 * `node/unread`.
 */
export async function arrangeZpool(world: NodeWorld, pool: NodePool, names: readonly DiskName[]): Promise<PoolAnswer> {
  const { answer, commands } = await compareZpool(world, pool, names);
  if (answer.obstacles.length > 0) return answer;
  for (const words of commands) {
    const [program, ...args] = zpool(...words);
    const { exitCode, errors } = await world.run(program, args, minutes(5));
    if (exitCode !== 0)
      return { ...answer, obstacles: [`zpool ${words.join(' ')}: ${errors.trim() || 'was terminated'}`] };
  }
  // The result of the wait is ignored; the comparison below shows what remains.
  const [program, ...args] = zpool('wait', '-t', 'replace', pool.group);
  await world.run(program, args, minutes(30));
  return (await compareZpool(world, pool, names)).answer;
}
