import type { KeyObject } from 'node:crypto';
import pLimit from 'p-limit';
import type { Entry } from '../../../core/oci-content.ts';
import { ownRegistry } from '../../../core/rack-spec/air-gap.ts';
import about from '../../../package.json' with { type: 'json' };
import { extendLockFile, type LockFile, readLockFile } from '../../../pxe/index.ts';
import { fetchBootAssets } from '../../../rack/boots/fetch-boot-assets.ts';
import { parseReleaseImages, releaseImagesOf, releaseSourceUrls } from '../../../talos/index.ts';
import type { OnBytes } from '../archive/verify-bundle.ts';
import { writeBundle } from '../archive/write-bundle.ts';
import { BlobStore } from '../blob-store.ts';
import { downloadFailed, releaseUnknown } from '../bundle-faults.ts';
import { blobsOf, mergeEntries, parseName } from '../content.ts';
import { isManifest } from '../manifests.ts';
import { isPinnable, listNeeds, lockPathOf, type RackPlace } from '../needs/list-needs.ts';
import { architecturesOf, type Need } from '../needs/need.ts';
import { downloadBlobs } from './download-blobs.ts';
import type { FetchDeps, Fetched, FetchPorts } from './fetch-deps.ts';
import { fetchNeed, type Installation } from './fetch-need.ts';
import { programBaseImage } from './program-image.ts';
import { readUrl } from './wrap-files.ts';

export interface CreateOptions extends RackPlace {
  readonly path: string;
  /** Talos releases to include besides that of the rack file. */
  readonly releases: readonly string[];
  /** The entries of an earlier bundle, whose layers are left out. */
  readonly base: readonly Entry[];
  readonly hasAllPlatforms: boolean;
  /** A registry to download every image through, instead of the rack file's mirrors. */
  readonly mirror?: string | undefined;
  readonly parallel: number;
  readonly key?: KeyObject | undefined;
  readonly installation: Installation;
  /** Starts a phase, and returns the receiver of its progress. */
  readonly phase: (title: string) => OnBytes;
}

/**
 * Downloads everything that a rack needs into the cache, pins it, and writes one archive. Faults:
 * `installer/bundle-download-failed`, and those of `listNeeds` and `fetchBootAssets`.
 */
export async function createBundle(
  options: CreateOptions,
  ports: FetchPorts,
  signal: AbortSignal,
): Promise<{ readonly entries: number; readonly sizeBytes: number; readonly omitted: number }> {
  const { path, directory, releases, mirror, parallel, phase, key } = options;
  const { spec } = options.rackFile;
  const store = new BlobStore(options.cacheDirectory, ports);
  const architectures = options.hasAllPlatforms ? undefined : architecturesOf(spec);
  const registries =
    mirror === undefined
      ? spec.registries
      : { ...spec.registries, mirrors: { '*': { endpoints: [mirror], fallback: false } } };
  const deps: FetchDeps = { ...ports, store, registries, architectures, sources: new Map(), signal };
  await store.cache.prepare();
  await learnReleases([spec.talos.version, ...releases], lockPathOf(options), deps);
  // Mistakes in the rack file are reported before the UKIs are downloaded, which adds their pins to the list.
  await listNeeds(options, releases, ports);
  phase('Fetching the boot files');
  await fetchBootAssets({ spec, directory, cache: store.cache }, ports, signal);
  const needs = await listNeeds(options, releases, ports);

  phase(`Resolving ${needs.length} images, charts and files`);
  const { fetched, digests } = await fetchAll(needs, options, deps);
  const entries = withVersionTag(fetched);
  const inBase = new Set(blobsOf(options.base).map(({ digest }) => digest));
  const omitted = blobsOf(entries).flatMap((blob) => (inBase.has(blob.digest) && !isManifest(blob) ? blob.digest : []));
  const wanted = blobsOf(entries).filter(({ digest }) => !omitted.includes(digest));

  const failed = await downloadBlobs(wanted, { parallel, onBytes: phase('Downloading') }, deps);
  signal.throwIfAborted();
  const failures = entries.flatMap(({ name, blobs }) =>
    blobs.flatMap(({ digest }) => (failed.has(digest) ? `${name}: ${failed.get(digest)}` : [])),
  );
  if (failures.length > 0) throw downloadFailed({ failures });

  const { assets, talosImages } = await readLockFile(ports.files, lockPathOf(options));
  const isUsed = ([asset]: [string, unknown]) =>
    needs.some(({ origin }) => origin.type === 'factory' && origin.key === asset);
  const lock: LockFile = { assets: Object.fromEntries(Object.entries(assets).filter(isUsed)), digests, talosImages };
  const pulledByDigest = fetched.flatMap(({ need, entry }) =>
    parseName(need.name).digest === undefined ? [] : entry.name,
  );
  const facts = { architectures, omitted, pulledByDigest, lock };
  const content = { entries, stream: store.stream.bind(store) };
  const sizeBytes = await writeBundle(
    { path, content, facts, key, signal, onBytes: phase('Writing') },
    ports.largeFiles,
  );
  return { entries: entries.length, sizeBytes, omitted: omitted.length };
}

type FetchedNeed = Fetched & { readonly need: Need };

/** Resolves every need, and pins what was resolved even if others fail, so that a later run continues with the same. */
async function fetchAll(needs: readonly Need[], options: CreateOptions, deps: FetchDeps) {
  const lock = await readLockFile(deps.files, lockPathOf(options));
  const results = await pLimit(options.parallel).map(needs, (need) =>
    fetchNeed(need, lock, options.installation, deps).then(
      (one): FetchedNeed => ({ ...one, need }),
      (thrown: unknown) => `${need.reference}: ${(thrown as Error).message}`,
    ),
  );
  const fetched = results.filter((one) => typeof one !== 'string');
  const pinOf = ({ need, pin }: FetchedNeed): (readonly [string, string])[] => {
    if (pin === undefined || parseName(need.name).digest !== undefined) return [];
    if (need.origin.type === 'program') return [[programBaseImage, pin]];
    return isPinnable(need) ? [[need.reference, pin]] : [];
  };
  const digests = Object.fromEntries(fetched.flatMap(pinOf));
  await extendLockFile({ digests }, lockPathOf(options), deps.files);
  deps.signal.throwIfAborted();
  const failures = results.filter((one) => typeof one === 'string');
  if (failures.length > 0) throw downloadFailed({ failures });
  return { fetched, digests };
}

/** Lists the entries. Rackwright's image also gets its version as a tag, which `airGap.registryImage` can name. */
function withVersionTag(fetched: readonly FetchedNeed[]): Entry[] {
  const isByTag = ({ need }: FetchedNeed) => Number(parseName(need.name).digest === undefined);
  // If a tag is needed both with and without a digest, the latter keeps the tag.
  const entries = fetched.toSorted((one, other) => isByTag(one) - isByTag(other)).map(({ entry }) => entry);
  const program = fetched.find(({ need }) => need.origin.type === 'program')?.entry;
  return mergeEntries(
    mergeEntries([], entries),
    program === undefined ? [] : [{ ...program, name: `${ownRegistry}/rackwright:${about.version}` }],
  );
}

/** Reads the default images of releases that are not known from their source, and records them in the lock file. */
async function learnReleases(releases: readonly string[], lockPath: string, deps: FetchDeps): Promise<void> {
  const { talosImages } = await readLockFile(deps.files, lockPath);
  for (const release of releases.filter((one) => (releaseImagesOf(one) ?? talosImages[one]) === undefined)) {
    const sources = await Promise.all(releaseSourceUrls(release).map((url) => readUrl(url, deps))).catch(
      (thrown: unknown) => {
        throw releaseUnknown({ release, why: (thrown as Error).message });
      },
    );
    const images = parseReleaseImages(sources.join('\n'));
    if (images === undefined)
      throw releaseUnknown({ release, why: 'its source does not name them as earlier releases do' });
    await extendLockFile({ talosImages: { [release]: images } }, lockPath, deps.files);
  }
}
