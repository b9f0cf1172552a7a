import { resolve } from 'node:path';
import { backupsIn } from '../../../agent/index.ts';
import type { RackPlace } from '../rack/read-rack-place.ts';
import type { World } from '../world.ts';

/** Returns the backup folder given on the command line, or the rack's default. */
export const backupFolderOf = (
  { stateDirectory }: Pick<RackPlace, 'stateDirectory'>,
  typed: string | undefined,
  { workingDirectory }: Pick<World, 'workingDirectory'>,
): string => (typed === undefined ? backupsIn(stateDirectory) : resolve(workingDirectory, typed));
