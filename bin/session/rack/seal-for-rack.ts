import { dirname } from 'node:path';
import type { World } from '../world.ts';
import { lockRack } from './lock-rack.ts';
import type { RackPlace } from './read-rack-place.ts';

/** Calls `seal` to store an encrypted secret while holding the rack lock, and prints the file's path. */
export async function sealForRack(place: RackPlace, world: World, seal: () => Promise<string>): Promise<void> {
  await world.files.makeDirectory(place.stateDirectory, 0o700);
  await world.files.makeDirectory(dirname(place.identityPath), 0o700);
  const lock = await lockRack(place.stateDirectory, world);
  try {
    world.out.write(`${await seal()}\n`);
  } finally {
    await lock.release();
  }
}
