import { join, resolve } from 'node:path';
import { isCozystack } from '../../../cluster/index.ts';
import { defineFault } from '../../../core/fault.ts';
import { AssetCache, type CachePorts, findLoaders, lockFileName, readLockFile } from '../../../pxe/index.ts';
import { upstreamSpecOf } from '../../../rack/file/with-air-gap.ts';
import type { RackOptions } from '../../../rack/index.ts';
import { readFluxManifest } from '../../plan/read-flux-manifest.ts';
import { entryNameOf, parseName } from '../content.ts';
import { fileNeeds } from './file-needs.ts';
import { machineNeeds } from './machine-needs.ts';
import { imageNeed, type Need } from './need.ts';
import { platformNeeds } from './platform-needs.ts';

const cozystackUnlisted = defineFault<Record<string, never>>('installer/cozystack-not-bundled', {
  kind: 'operator',
  exitCode: 4,
  title: () => 'The images of the cozystack profile cannot be listed: its installer chooses them while it runs',
  state: () => 'Nothing was started.',
  remedy: () => 'Use another profile, or give the site a pull-through mirror and set registries.mirrors.',
});

/** A rack file and the directories that belong to it. */
export type RackPlace = Pick<RackOptions, 'rackFile' | 'directory' | 'cacheDirectory'>;

export const lockPathOf = ({ directory }: Pick<RackPlace, 'directory'>): string => join(directory, lockFileName);

/** Whether the lock file pins it. Flux's source follows its tag, and other things are pinned by a commit or are local. */
export const isPinnable = ({ kind, origin }: Need): boolean =>
  kind !== 'source' && ['registry', 'url', 'helm-repository', 'provider'].includes(origin.type);

/**
 * Lists everything that a rack needs from outside, each once. `releases` are further Talos releases, such as those on an
 * upgrade path. Faults: `installer/release-images-unknown`, `installer/cozystack-not-bundled`, those of `readFluxManifest`.
 */
export async function listNeeds(place: RackPlace, releases: readonly string[], ports: CachePorts): Promise<Need[]> {
  const { directory, cacheDirectory } = place;
  const { files } = ports;
  const spec = upstreamSpecOf(place.rackFile);
  if (isCozystack(spec)) throw cozystackUnlisted({});
  const lock = await readLockFile(files, lockPathOf(place));
  const flux =
    spec.flux === undefined
      ? []
      : await readFluxManifest({ spec, path: resolve(directory, spec.flux.manifest) }, files);
  const cache = new AssetCache(cacheDirectory, ports);
  const loaders = await findLoaders(files, resolve(directory, spec.boot.ipxe ?? cache.loaderDirectory));
  const all = [
    ...fileNeeds({ spec, directory, cache, lock, loaders }),
    ...[spec.talos.version, ...releases].flatMap((release) => machineNeeds(spec, lock, release)),
    ...platformNeeds(spec, flux),
    ...(spec.airGap?.images ?? []).map((image) => imageNeed(image, 'workloads')),
  ];
  const keyOf = ({ name }: Need) => `${entryNameOf(name)} ${parseName(name).digest ?? ''}`;
  const keys = all.map(keyOf);
  return all
    .filter((need, at) => keys.indexOf(keyOf(need)) === at)
    .map((need) => {
      const isLocked = isPinnable(need) && parseName(need.name).digest === undefined;
      return { ...need, digest: (isLocked ? lock.digests[need.reference] : undefined) ?? need.digest };
    });
}
