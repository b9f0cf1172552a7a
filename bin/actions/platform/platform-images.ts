import { resolve as resolvePath } from 'node:path';
import { type Artifact, platformArtifacts, platformLayers } from '../../../cluster/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { readFluxManifest, resolveDigest } from '../../../installer/index.ts';
import { noPlatform } from '../../session/no-platform.ts';
import type { ListOutput } from '../../session/parse-options.ts';
import { answer } from '../../session/printing/answer.ts';
import { printListing } from '../../session/printing/print-listing.ts';
import { readRackPlace } from '../../session/rack/read-rack-place.ts';
import type { World } from '../../session/world.ts';

export interface ImagesFlags {
  readonly output: ListOutput;
  readonly resolve: boolean;
}

export const platformImages = (path: string, { output, resolve }: ImagesFlags, world: World): Promise<ExitCode> =>
  answer(world, async () => {
    const { rackFile, directory } = await readRackPlace(path, {}, world);
    const { spec } = rackFile;
    if (platformLayers(spec).length === 0) throw noPlatform({ path });
    const flux = await readFluxManifest({ spec, path: resolvePath(directory, spec.flux.manifest) }, world.files);
    const known = platformArtifacts(spec, flux);
    const items = resolve ? await Promise.all(known.map((one) => withDigest(one, spec, world))) : known;
    const columns = [
      { head: 'KIND', cell: ({ kind }: Artifact) => kind },
      { head: 'REFERENCE', cell: ({ reference }: Artifact) => reference },
      { head: 'DIGEST', cell: ({ digest = 'unknown' }: Artifact) => digest },
      { head: 'COMPONENT', cell: ({ component }: Artifact) => component },
    ];
    const nameOf = ({ reference }: Artifact) => reference;
    await printListing({ kind: 'PlatformArtifactList', items, nameOf, columns }, output, world);
    return 0;
  });

async function withDigest(one: Artifact, { registries }: RackSpec, world: World): Promise<Artifact> {
  const digest = one.digest ?? (await resolveDigest(one, registries, world, new AbortController().signal));
  return digest === undefined ? one : { ...one, digest };
}
