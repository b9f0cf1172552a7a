import type { DiskName, NodePool, SurveyResponse } from '../../core/node-agent/protocol.ts';
import { minutes } from '../../core/values/millis.ts';
import type { NodeHost } from '../node-host.ts';
import type { BlockDevice } from '../reading/block-device.ts';
import { readNode } from '../reading/read-node.ts';
import { findDisks } from '../wipe/find-disks.ts';
import { checkDisksEmpty } from './check-disks-empty.ts';
import { compareVolumeGroup } from './compare-volume-group.ts';
import { poolCommands } from './pool-commands.ts';
import { readLayout } from './read-layout.ts';

/** Reports whether the requested pool exists, or what prevents creating it. Read-only. Fault `node/unread`. */
export async function surveyPool(host: NodeHost, pool: NodePool, names: readonly DiskName[]): Promise<SurveyResponse> {
  const { state, obstacles } = await survey(host, pool, names);
  return { state, obstacles };
}

async function survey(
  host: NodeHost,
  pool: NodePool,
  names: readonly DiskName[],
): Promise<SurveyResponse & { readonly disks: readonly BlockDevice[] }> {
  const reading = await readNode(host);
  const { found, problems } = findDisks(names, reading.disks);
  const disks = found.map(({ disk }) => disk);
  const layout = await readLayout(host, reading, pool);
  if (layout === undefined)
    return { disks, state: 'absent', obstacles: [...problems, ...(await checkDisksEmpty(host, disks))] };
  const { taken, given } = compareVolumeGroup(reading, pool, disks);
  const isFresh = layout.isUnused && taken.length + given.length + layout.degraded.length === 0;
  return { disks, state: isFresh ? 'fresh' : 'used', obstacles: [...problems, ...layout.mismatches] };
}

/**
 * Creates a missing pool from all of these disks, or from none. Stops at the first failed command. Fault `node/unread`.
 */
export async function createPool(host: NodeHost, pool: NodePool, names: readonly DiskName[]): Promise<SurveyResponse> {
  const { state, obstacles, disks } = await survey(host, pool, names);
  if (state !== 'absent' || obstacles.length > 0) return { state, obstacles };
  for (const [program, ...args] of poolCommands(pool, disks)) {
    const { exitCode, errors } = await host.run(program, args, minutes(5));
    if (exitCode !== 0) return { state, obstacles: [`${program}: ${errors.trim() || 'was terminated'}`] };
  }
  return surveyPool(host, pool, names);
}
