import { basename } from 'node:path';
import { findState } from '../session/paths/find-state.ts';
import { stateDirectoryOf } from '../session/paths/state-paths.ts';
import { rackFileHere } from '../session/rack/rack-file-argument.ts';
import type { World } from '../session/world.ts';

/** The rack selected in the TUI. Empty if the user has no rack yet. */
export interface SelectedRack {
  readonly rack?: string;
  /** Path of the rack file, as it would be typed. */
  readonly rackFile?: string;
  readonly stateDirectory?: string;
  /** The value of --state, if it was given. */
  readonly state?: string;
}

/** Selects the rack whose rack file is in the working directory. */
export async function selectLocalRack(world: World): Promise<SelectedRack> {
  const rackFile = await rackFileHere(world);
  if (rackFile === undefined) return {};
  const stateDirectory = await findState(rackFile, {}, world);
  return { rack: basename(stateDirectory), rackFile, stateDirectory };
}

/** Selects a rack by name. Without its rack file, only its runs and journal can be shown. */
export async function selectRack(rack: string, world: World): Promise<SelectedRack> {
  const here = await selectLocalRack(world);
  return here.rack === rack ? here : { rack, stateDirectory: stateDirectoryOf(rack, world.env) };
}
