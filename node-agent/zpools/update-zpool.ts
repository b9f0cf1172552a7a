import type { DiskName, NodePool, PoolResponse } from '../../core/node-agent/protocol.ts';
import { minutes } from '../../core/values/millis.ts';
import type { NodeHost } from '../node-host.ts';
import { checkDisksEmpty } from '../pools/check-disks-empty.ts';
import { poolDiskOf } from '../pools/compare-volume-group.ts';
import { zpool } from '../pools/pool-commands.ts';
import { readLayout } from '../pools/read-layout.ts';
import { readNode } from '../reading/read-node.ts';
import { findDisks } from '../wipe/find-disks.ts';
import { planZpoolChange, type ZpoolChange } from './plan-zpool-change.ts';
import { readLeaves } from './read-zpool.ts';

/**
 * Compares the disks of a ZFS pool with these and returns the commands that would change it. Read-only. Fault
 * `node/unread`.
 */
export async function compareZpool(
  host: NodeHost,
  pool: NodePool,
  names: readonly DiskName[],
): Promise<Pick<ZpoolChange, 'commands'> & { readonly answer: PoolResponse }> {
  const reading = await readNode(host);
  const { found, problems } = findDisks(names, reading.disks);
  const layout = await readLayout(host, reading, pool);
  if (layout === undefined)
    return { commands: [], answer: { taken: [], given: [], obstacles: [`ZFS pool ${pool.group} does not exist`] } };
  const wanted = found.map(({ disk }) => disk);
  const { taken, given, dead, commands, obstacles } = planZpoolChange(pool, await readLeaves(host, pool.group), {
    ...reading,
    wanted,
  });
  const answer = {
    taken: taken.map(poolDiskOf),
    given: given.map(poolDiskOf),
    ...(dead.length > 0 && { degraded: dead }),
    obstacles: [...problems, ...layout.mismatches, ...obstacles, ...(await checkDisksEmpty(host, taken))],
  };
  return { answer, commands };
}

/**
 * Adds and replaces disks online and waits for the resilver. A disk stays in `given` until ZFS has detached it. Fault
 * `node/unread`.
 */
export async function updateZpool(host: NodeHost, pool: NodePool, names: readonly DiskName[]): Promise<PoolResponse> {
  const { answer, commands } = await compareZpool(host, pool, names);
  if (answer.obstacles.length > 0) return answer;
  for (const words of commands) {
    const [program, ...args] = zpool(...words);
    const { exitCode, errors } = await host.run(program, args, minutes(5));
    if (exitCode !== 0)
      return { ...answer, obstacles: [`zpool ${words.join(' ')}: ${errors.trim() || 'was terminated'}`] };
  }
  // The result of the wait is ignored; the comparison below shows what remains.
  const [program, ...args] = zpool('wait', '-t', 'replace', pool.group);
  await host.run(program, args, minutes(30));
  return (await compareZpool(host, pool, names)).answer;
}
