import { basename, resolve } from 'node:path';
import { flux, isCozystack } from '../cluster/index.ts';
import { faultFrom } from '../core/fault.ts';
import type { RackSpec } from '../core/rack-spec/rack-spec.ts';
import {
  AssetCache,
  fetchLoaders,
  fetchRelease,
  findLoaders,
  ipxeRelease,
  listAssets,
  loaderNames,
  type ReleaseFile,
} from '../pxe/index.ts';
import { fetchBootAssets } from '../rack/boots/fetch-boot-assets.ts';
import { rackAssets } from '../rack/boots/rack-assets.ts';
import type { RackOptions, RackPorts } from '../rack/run/open-rack.ts';

export interface FetchOptions
  extends Pick<RackOptions, 'rackFile' | 'directory' | 'cacheDirectory' | 'emit' | 'pause'> {
  /** The files are for a bundle, which is made online even for an air-gapped rack. */
  readonly isForBundle?: true;
}
type FetchPorts = Pick<RackPorts, 'files' | 'largeFiles' | 'openHttp' | 'clock'>;
type Releases = Readonly<Record<'flux' | 'ipxe', ReleaseFile>>;

const testedReleases: Releases = { flux: flux.manifest, ipxe: ipxeRelease };

/** Only a manifest of this name is downloaded. Any other that is missing is more likely a mistake in its path. */
const fluxManifestName = 'flux-install.yaml';

/**
 * Downloads what an install lacks: the UKIs of `boot.assets`, iPXE and the Flux manifest. Nothing is requested for a
 * rack that has them, or that is air-gapped. A download that fails is a warning, and the step that needs the file
 * reports it. Faults: `pxe/release-changed`, `pxe/asset-changed`, `pxe/signature-refused`.
 */
export async function fetchMissingFiles(
  options: FetchOptions,
  ports: FetchPorts,
  releases: Releases = testedReleases,
): Promise<void> {
  const { rackFile, directory, pause: signal } = options;
  const { spec } = rackFile;
  if (spec.airGap !== undefined && options.isForBundle !== true) return;
  const cache = new AssetCache(options.cacheDirectory, ports);
  const { site } = rackAssets({ spec, directory, cache });
  const lacksUki =
    spec.boot.assets !== undefined &&
    (await listAssets(site, ports.files)).some(({ asset, isCached }) => asset.kind === 'uki' && !isCached);
  const hasFetchedUki =
    lacksUki &&
    (await attempt(`the Talos ${spec.talos.version} boot image`, options, async () => {
      await fetchBootAssets({ spec, directory, cache }, ports, signal);
      return cache.directory;
    }));
  // Whether a machine has BIOS firmware, which needs iPXE, is known only once it boots.
  if ((hasFetchedUki || asksForIpxe(spec)) && spec.boot.ipxe === undefined) {
    const found = await findLoaders(ports.files, cache.loaderDirectory);
    const wanted = loaderNames({ architectures: site.architectures });
    if (wanted.some((name) => !found.some((one) => one.name === name)))
      await attempt('iPXE', options, async () => {
        await fetchLoaders(releases.ipxe, cache, { ...ports, signal });
        return cache.loaderDirectory;
      });
  }
  await fetchFluxManifest(options, ports, releases.flux);
}

/** Downloads the Flux release that the catalog was tested with, if the rack file's `flux-install.yaml` is missing. */
export async function fetchFluxManifest(
  options: FetchOptions,
  ports: FetchPorts,
  release: ReleaseFile = testedReleases.flux,
): Promise<void> {
  const { spec } = options.rackFile;
  const manifest = spec.flux?.manifest;
  if (manifest === undefined || basename(manifest) !== fluxManifestName || isCozystack(spec)) return;
  const path = resolve(options.directory, manifest);
  if ((await ports.files.mode(path)) !== undefined) return;
  await attempt(`Flux ${flux.manifest.version}`, options, async () => {
    const cache = new AssetCache(options.cacheDirectory, ports);
    const cached = await fetchRelease(release, cache, { ...ports, signal: options.pause });
    await ports.files.writeAtomically(path, (await ports.files.readText(cached)) ?? '', 0o644);
    return path;
  });
}

const asksForIpxe = ({ boot, machines }: RackSpec): boolean =>
  [boot, ...machines.map((machine) => machine.boot)].some((one) => one?.through === 'ipxe');

/** Runs a download that returns the path it wrote. Returns whether it succeeded. */
async function attempt(what: string, { emit }: FetchOptions, download: () => Promise<string>): Promise<boolean> {
  emit({ type: 'download.started', what });
  try {
    emit({ type: 'file.written', path: await download(), what });
    return true;
  } catch (thrown) {
    const fault = faultFrom(thrown);
    if (fault.kind !== 'environment' && fault.code !== 'pxe/asset-refused') throw fault;
    emit({ type: 'plan.doubted', reason: `Cannot download ${what}: ${fault.message}` });
    return false;
  }
}
