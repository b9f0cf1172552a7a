import { dirname } from 'node:path';
import type { World } from '../world.ts';
import { bindState, type LoadedRack } from './load-rack.ts';
import { lockRack } from './lock-rack.ts';

/** Calls `store` to store an encrypted secret while holding the rack lock, and prints the file's path. */
export async function storeRackSecret(place: LoadedRack, world: World, store: () => Promise<string>): Promise<void> {
  await world.files.makeDirectory(place.stateDirectory, 0o700);
  await world.files.makeDirectory(dirname(place.identityPath), 0o700);
  const lock = await lockRack(place.stateDirectory, world);
  try {
    world.out.write(`${await store()}\n`);
    await bindState(place, world.files);
  } finally {
    await lock.release();
  }
}
