import {
  adaptFluxManifest,
  flux,
  fluxManifestProblem,
  isCozystack,
  type KubeObject,
  parseManifests,
  pinsOf,
  platformLayers,
  withPinnedImages,
} from '../../cluster/index.ts';
import { defineFault } from '../../core/fault.ts';
import type { Files } from '../../core/ports.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';

const manifestMissing = defineFault<{ path: string }>('installer/flux-manifest-missing', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path }) => `The Flux manifest ${path} does not exist`,
  state: () => 'Nothing was started.',
  remedy: () =>
    `Correct flux.manifest, or save ${flux.manifest.url} at that path. With internet access, up does that for a manifest named flux-install.yaml.`,
});

const wrongProfileManifest = defineFault<{ path: string; isOfCozystack: boolean }>(
  'installer/manifest-of-other-profile',
  {
    kind: 'operator',
    exitCode: 4,
    title: ({ path, isOfCozystack }) => `${path} is ${isOfCozystack ? '' : 'not '}the Cozystack installer`,
    state: () => 'Nothing was started.',
    remedy: () =>
      'With platform.profile: cozystack, flux.manifest must name the cozystack-operator-talos.yaml of a Cozystack release. With any other profile it must name the install.yaml of Flux.',
  },
);

const fluxIncompatible = defineFault<{ path: string; why: string }>('installer/flux-unfit-for-platform', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path, why }) => `${path} cannot install the platform: ${why}`,
  state: () => 'Nothing was started.',
  remedy: () => `Replace it with ${flux.manifest.url}.`,
});

/**
 * Reads the Flux install manifest and adapts it to this cluster. Faults: `installer/manifest-of-other-profile`,
 * `installer/flux-manifest-missing`, `installer/flux-unfit-for-platform`, `kube/not-a-manifest`.
 */
export async function readFluxManifest(
  { spec, path }: { spec: RackSpec; path: string },
  files: Pick<Files, 'readText'>,
): Promise<readonly KubeObject[]> {
  const text = await files.readText(path);
  if (text === undefined) throw manifestMissing({ path });
  const objects = parseManifests(text, path);
  const isOfCozystack = objects.some(
    ({ kind, metadata }) => kind === 'Deployment' && metadata.name === 'cozystack-operator',
  );
  if (isOfCozystack !== isCozystack(spec)) throw wrongProfileManifest({ path, isOfCozystack });
  if (isOfCozystack) return objects;
  const hasPlatform = platformLayers(spec).length > 0;
  const why = hasPlatform ? fluxManifestProblem(objects) : undefined;
  if (why !== undefined) throw fluxIncompatible({ path, why });
  return withPinnedImages(adaptFluxManifest(objects, { ...spec.cluster, hasPlatform }), pinsOf(spec));
}
