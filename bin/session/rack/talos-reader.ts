import { clusterSecrets, probeTalosApi, readTalos } from '../../../rack/index.ts';
import type { World } from '../world.ts';
import type { LoadedRack } from './load-rack.ts';

/** Creates a Talos reader that uses the rack's secrets, if any. This module is expensive to load. */
export function talosReader(place: LoadedRack | undefined, world: World) {
  const keys = async () => {
    if (place === undefined) return undefined;
    return clusterSecrets({ path: `${place.stateDirectory}/secrets.age`, ...place, ...world }).keys();
  };
  return { read: readTalos({ keys }), knock: probeTalosApi };
}
