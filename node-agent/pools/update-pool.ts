import type { DiskName, NodePool, PoolResponse } from '../../core/node-agent/protocol.ts';
import { type Millis, minutes } from '../../core/values/millis.ts';
import type { NodeHost } from '../node-host.ts';
import { provisioners } from '../provisioners.ts';
import { updateZpool } from '../zpools/update-zpool.ts';
import { comparePool } from './compare-pool.ts';
import { fillsItsGroup } from './compare-volume-group.ts';
import { inMountNamespaceOf } from './pool-commands.ts';

/** Generous enough to move the data of a large disk that is under load. */
const moveTimeout: Millis = minutes(3 * 24 * 60);

/**
 * Changes a pool online: adds disks, repairs its mirror, moves data off the disks that are no longer selected and
 * removes them. Resumes an interrupted change. Fault `node/unread`.
 */
export async function updatePool(host: NodeHost, pool: NodePool, names: readonly DiskName[]): Promise<PoolResponse> {
  if (pool.kind === 'zfs') return updateZpool(host, pool, names);
  const before = await comparePool(host, pool, names);
  if (before.obstacles.length > 0) return before;
  // LVM locks with files that are private to the provisioner's container, so the commands run in its mount namespace.
  const { word, absent } = pool.isLocal ? provisioners.openebs : provisioners.linstor;
  const provisionerPid = await host.findProcess(word);
  if (provisionerPid === undefined) return { ...before, obstacles: [absent] };
  for (const command of commandsFor(pool, before)) {
    const [program, ...args] = inMountNamespaceOf(provisionerPid, command);
    const { exitCode, errors } = await host.run(program, args, moveTimeout);
    if (exitCode === 0 || isNothingToDo(errors)) continue;
    const after = await comparePool(host, pool, names);
    return { ...after, obstacles: [`${command.join(' ')}: ${errors.trim() || 'was terminated'}`, ...after.obstacles] };
  }
  return comparePool(host, pool, names);
}

function commandsFor(pool: NodePool, { taken, given, degraded }: PoolResponse): readonly (readonly string[])[] {
  const { group, volume } = pool;
  return [
    ...(taken.length === 0 ? [] : [['vgextend', group, ...taken.map(({ path }) => path)]]),
    ...(degraded ?? []).map((part) => ['lvconvert', '--yes', '--repair', `${group}/${part}`]),
    // Without --force, this refuses while any volume still has extents on the missing disk.
    ...(degraded === undefined ? [] : [['vgreduce', '--removemissing', group]]),
    ...given.flatMap(({ path }) => [
      ['pvmove', path],
      ['vgreduce', group, path],
      ['pvremove', path],
    ]),
    ...(fillsItsGroup(pool) ? [['lvextend', '--extents', '+100%FREE', `${group}/${volume}`]] : []),
  ];
}

/** LVM exits with an error when a disk has nothing to move or a volume already has the requested size. */
const isNothingToDo = (errors: string) => /No data to move for|matches existing size|No size change/.test(errors);
