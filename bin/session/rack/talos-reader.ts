import { rackPool } from '../../../rack/access/rack-pool.ts';
import { clusterSecrets, probeTalosApi, readTalos } from '../../../rack/index.ts';
import { refusingVip } from '../../../rack/machines/inventory/refusing-vip.ts';
import type { TalosKeys } from '../../../talos/index.ts';
import type { World } from '../world.ts';
import type { LoadedRack } from './load-rack.ts';

/** Creates a Talos reader that uses the rack's secrets, if any. This module is expensive to load. */
export function talosReader(place: LoadedRack | undefined, world: World) {
  const secrets = place && clusterSecrets({ path: `${place.stateDirectory}/secrets.age`, ...place, ...world });
  // Decrypting the secrets and issuing a certificate costs more than reading a machine, so all reads share one result.
  let issued: Promise<TalosKeys | undefined> | undefined;
  const keys = async () => (issued ??= secrets?.keys());
  const spec = place?.rackFile.spec;
  const pooled = spec && secrets && { pool: rackPool(spec, secrets, { maxIdle: 16 }) };
  return { read: refusingVip(readTalos({ keys }, pooled), spec), knock: probeTalosApi };
}
