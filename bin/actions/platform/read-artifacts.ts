import { resolve } from 'node:path';
import { platformArtifacts, platformLayers } from '../../../cluster/index.ts';
import { readFluxManifest } from '../../../installer/index.ts';
import { noPlatform } from '../../session/no-platform.ts';
import { loadRack } from '../../session/rack/load-rack.ts';
import type { World } from '../../session/world.ts';

/** Loads a rack file and lists its platform's artifacts. Throws `bin/no-platform` if no platform is configured. */
export async function readArtifacts(path: string, world: World) {
  const { rackFile, directory } = await loadRack(path, {}, world);
  const { spec } = rackFile;
  if (spec.flux === undefined || platformLayers(spec).length === 0) throw noPlatform({ path });
  const flux = await readFluxManifest({ spec, path: resolve(directory, spec.flux.manifest) }, world.files);
  return { spec, directory, artifacts: platformArtifacts(spec, flux) };
}
