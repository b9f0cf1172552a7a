import { resolve } from 'node:path';
import { platformArtifacts, platformLayers } from '../../../cluster/index.ts';
import { readFluxManifest } from '../../../installer/index.ts';
import { noPlatform } from '../../session/no-platform.ts';
import { readRackPlace } from '../../session/rack/read-rack-place.ts';
import type { World } from '../../session/world.ts';

/** A rack file and all that its platform is made of. Fault `bin/no-platform` when it names none. */
export async function readArtifacts(path: string, world: World) {
  const { rackFile, directory } = await readRackPlace(path, {}, world);
  const { spec } = rackFile;
  if (platformLayers(spec).length === 0) throw noPlatform({ path });
  const flux = await readFluxManifest({ spec, path: resolve(directory, spec.flux.manifest) }, world.files);
  return { spec, directory, artifacts: platformArtifacts(spec, flux) };
}
