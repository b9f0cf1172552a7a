import { isCozystack, platformLayers } from '../../../cluster/index.ts';
import { temporaryKubeconfig } from '../../../rack/access/temporary-kubeconfig.ts';
import { accessFilesOf, clusterAccess } from '../../../rack/index.ts';
import { noPlatform } from '../../session/no-platform.ts';
import { secretsAt } from '../../session/paths/secrets-at.ts';
import { loadCluster } from '../../session/rack/load-cluster.ts';
import type { TalosconfigFlags } from '../../session/talosconfig-options.ts';
import type { World } from '../../session/world.ts';

/** Loads a rack file and a Kubernetes client for its cluster. Throws `bin/no-platform` if no platform is configured. */
export async function openPlatform(path: string, flags: TalosconfigFlags, world: World) {
  const place = await loadCluster(path, flags, world);
  const { spec } = place.rackFile;
  if (!isCozystack(spec) && platformLayers(spec).length === 0) throw noPlatform({ path });
  const accessFiles = accessFilesOf(spec, place.directory);
  const secrets = secretsAt(place, world);
  const fallback = temporaryKubeconfig(spec, secrets, world);
  const { kube } = clusterAccess({ spec, secrets, accessFiles, files: world.files, fallback });
  return { spec, kube };
}
