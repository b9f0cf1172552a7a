import { type ClusterSecrets, clusterSecrets } from '../../../rack/index.ts';
import type { LoadedRack } from '../rack/load-rack.ts';
import type { World } from '../world.ts';

/** Opens the rack's encrypted cluster secrets. */
export const secretsAt = (
  place: Pick<LoadedRack, 'stateDirectory' | 'identityPath'> & Partial<LoadedRack>,
  { files, clock, random }: World,
): ClusterSecrets => clusterSecrets({ ...place, path: `${place.stateDirectory}/secrets.age`, files, clock, random });
