import type { DiskName, NodePool, PoolResponse } from '../../core/node-agent/protocol.ts';
import type { NodeHost } from '../node-host.ts';
import { readNode } from '../reading/read-node.ts';
import { findDisks } from '../wipe/find-disks.ts';
import { compareZpool } from '../zpools/update-zpool.ts';
import { checkDisksEmpty } from './check-disks-empty.ts';
import { compareVolumeGroup, poolDiskOf } from './compare-volume-group.ts';
import { readLayout } from './read-layout.ts';

/** Compares the disks of a pool with the desired ones. Read-only. Fault `node/unread`. */
export async function comparePool(host: NodeHost, pool: NodePool, names: readonly DiskName[]): Promise<PoolResponse> {
  if (pool.kind === 'zfs') return (await compareZpool(host, pool, names)).answer;
  const reading = await readNode(host);
  const { found, problems } = findDisks(names, reading.disks);
  const wanted = found.map(({ disk }) => disk);
  const { mismatches = [], degraded = [] } = (await readLayout(host, reading, pool)) ?? {};
  const { taken, given, obstacles, hasLostDisk, hasIdleDisk } = compareVolumeGroup(reading, pool, wanted);
  return {
    taken: taken.map(poolDiskOf),
    given: given.map(poolDiskOf),
    ...(hasLostDisk && { degraded }),
    ...(hasIdleDisk && { hasIdleDisk }),
    obstacles: [...problems, ...mismatches, ...obstacles, ...(await checkDisksEmpty(host, taken))],
  };
}
