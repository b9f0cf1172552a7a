import { type ClusterSecrets, clusterSecrets } from '../../../rack/index.ts';
import type { LoadedRack } from '../rack/load-rack.ts';
import type { World } from '../world.ts';

/** Opens the rack's encrypted cluster secrets. */
export const secretsAt = (
  { stateDirectory, identityPath, talosconfig }: Pick<LoadedRack, 'stateDirectory' | 'identityPath' | 'talosconfig'>,
  { files, clock, random }: World,
): ClusterSecrets =>
  clusterSecrets({ path: `${stateDirectory}/secrets.age`, identityPath, talosconfig, files, clock, random });
