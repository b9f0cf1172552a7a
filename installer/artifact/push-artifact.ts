import { digList, digText, refuseNetworkChange } from '../../cluster/index.ts';
import { defineFault } from '../../core/fault.ts';
import type { OpenHttp } from '../../core/ports.ts';
import { anyManifest } from '../preflight/probes/probe-image.ts';
import { connectRegistry, type RegistryRequest, type RegistryTarget, registryRefused } from './connect-registry.ts';
import { type ArtifactPart, digestOf, type OciArtifact } from './encode-artifact.ts';

const pushRemovesFiles = defineFault<{ at: string; lost: readonly string[] }>('installer/push-takes-away', {
  kind: 'operator',
  exitCode: 3,
  title: ({ at, lost }) =>
    `${at} contains files that this push lacks, and Flux may prune their objects from the cluster:\n  ${lost.join('\n  ')}`,
  state: () => 'The tag was not changed.',
  remedy: () => 'Pass the folder with your own files with --from, or use --prune to remove them.',
});

export interface PushOptions extends RegistryTarget {
  readonly tag: string;
  /** Allows removing files that the tag currently contains. */
  readonly prune: boolean;
  /** Allows adding or removing Kube-OVN. */
  readonly replaceNetwork?: boolean;
}

/**
 * Pushes the artifact under a tag (OCI distribution spec, "Push") and reads it back. Faults:
 * `cluster/network-change`, `installer/push-takes-away`, `installer/registry-refused`.
 */
export async function pushArtifact(
  artifact: OciArtifact,
  options: PushOptions,
  openHttp: OpenHttp,
  signal: AbortSignal,
): Promise<'pushed' | 'unchanged'> {
  const { manifest, config, layer } = artifact;
  if ((await ensurePushable(artifact, options, openHttp, signal)) === 'unchanged') return 'unchanged';
  const request = connectRegistry(options, openHttp, signal);
  const url = `manifests/${options.tag}`;
  for (const blob of [config, layer]) await pushBlob(blob, request);
  await request({ method: 'PUT', url, headers: { 'content-type': manifest.mediaType }, bytes: manifest.bytes }, [201]);
  if (digestOf((await readTag(options, request)).bytes) === manifest.digest) return 'pushed';
  throw registryRefused({
    url: options.url,
    why: `the push was accepted, but the tag ${options.tag} does not point to it`,
  });
}

const readTag = ({ tag }: PushOptions, request: RegistryRequest): ReturnType<RegistryRequest> =>
  request({ method: 'GET', url: `manifests/${tag}`, headers: { accept: anyManifest } }, [200, 404]);

/** Compares the artifact with what its tag holds now. Faults: as for `pushArtifact`. */
export async function ensurePushable(
  { manifest, paths }: OciArtifact,
  options: PushOptions,
  openHttp: OpenHttp,
  signal: AbortSignal,
): Promise<'changed' | 'unchanged'> {
  const request = connectRegistry(options, openHttp, signal);
  const before = await readTag(options, request);
  if (digestOf(before.bytes) === manifest.digest) return 'unchanged';
  if (before.status === 200) {
    const published = await pathsIn(before.bytes, request);
    if (!options.replaceNetwork) refuseNetworkChange(layersIn(published), layersIn(paths));
    const lost = published.filter((path) => !paths.includes(path));
    if (lost.length > 0 && !options.prune) throw pushRemovesFiles({ at: `${options.url}:${options.tag}`, lost });
  }
  return 'changed';
}

const layersIn = (paths: readonly string[]): readonly string[] =>
  paths.flatMap((path) => /(?:^|\/)platform\/([^/]+)\/kustomization\.yaml$/.exec(path)?.[1] ?? []);

/** Uploads a blob in one request. */
export async function pushBlob(
  { digest, bytes }: Pick<ArtifactPart, 'digest' | 'bytes'>,
  request: RegistryRequest,
): Promise<void> {
  const { location } = await request({ method: 'POST', url: 'blobs/uploads/' }, [202]);
  const upload = `${location}${location.includes('?') ? '&' : '?'}digest=${digest}`;
  await request({ method: 'PUT', url: upload, headers: { 'content-type': 'application/octet-stream' }, bytes }, [201]);
}

/** Lists the paths in a pushed artifact. Those of another tool's artifact are unknown, so all of it counts as lost. */
async function pathsIn(manifest: Buffer, request: RegistryRequest): Promise<readonly string[]> {
  const digest = digText(parseJson(manifest), 'config', 'digest');
  const config = digest === undefined ? undefined : await request({ method: 'GET', url: `blobs/${digest}` }, [200]);
  const paths = config === undefined ? [] : digList(parseJson(config.bytes), 'paths').map(String);
  return paths.length > 0 ? paths : ['the contents pushed by another tool'];
}

function parseJson(bytes: Buffer): unknown {
  try {
    return JSON.parse(bytes.toString());
  } catch {
    return undefined;
  }
}
