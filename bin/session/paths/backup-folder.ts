import { resolve } from 'node:path';
import { backupDirectoryIn } from '../../../agent/index.ts';
import type { LoadedRack } from '../rack/load-rack.ts';
import type { World } from '../world.ts';

/** Returns the backup folder given on the command line, or the rack's default. */
export const backupFolderOf = (
  { stateDirectory }: Pick<LoadedRack, 'stateDirectory'>,
  typed: string | undefined,
  { workingDirectory }: Pick<World, 'workingDirectory'>,
): string => (typed === undefined ? backupDirectoryIn(stateDirectory) : resolve(workingDirectory, typed));
