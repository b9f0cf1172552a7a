import { buffer } from 'node:stream/consumers';
import { chartMediaType } from '../../../cluster/index.ts';
import type { Descriptor, Entry } from '../../../core/oci-content.ts';
import type { OpenHttp } from '../../../core/ports.ts';
import { loginOf } from '../../../core/rack-spec/keys/host-access.ts';
import { openRepository } from '../../artifact/connect-registry.ts';
import { digestOf } from '../../artifact/encode-artifact.ts';
import { anyManifest, endpointsOf } from '../../preflight/probes/probe-image.ts';
import { parseName } from '../content.ts';
import { indexType, isManifest, manifestType, parseManifest, walkEntry } from '../manifests.ts';
import type { FetchDeps } from './fetch-deps.ts';

export interface Pull {
  /** The name of the entry. */
  readonly name: string;
  /** With or without `oci://`. */
  readonly reference: string;
  /** Pulled instead of the tag. */
  readonly digest?: string | undefined;
  readonly insecure?: boolean | undefined;
  /** Checked unless `digest` is given: the digest of the chart archive in it. */
  readonly packed?: string | undefined;
}

/**
 * Stores the index and the manifests of an image or artifact byte for byte, and notes where its other blobs are. Mirrors
 * are tried in order, as on a machine.
 */
export async function pullManifests(pull: Pull, deps: FetchDeps): Promise<Entry> {
  const { host, repository, tag = '' } = parseName(pull.reference.replace('oci://', '').replaceAll('+', '_'));
  const endpoints = endpointsOf(host, deps.registries).map((api) =>
    pull.insecure === true && new URL(api).host === host ? api.replace('https:', 'http:') : api,
  );
  const failures: string[] = [];
  for (const api of endpoints) {
    const at = new URL(api).host.replace('registry-1.docker.io', 'docker.io');
    const own = loginOf(deps.registries?.hosts?.[at]);
    try {
      const login = own === undefined ? await deps.loginFor(at) : { user: own.username, password: own.password };
      const target = { url: `oci://${host}/${repository}`, api, insecure: api.startsWith('http:'), login };
      const { open } = openRepository(target, deps.openHttp);
      const query = at === host ? '' : `?ns=${host}`;
      const entry = await pullFrom(
        (call, signal) => open({ ...call, url: `${call.url}${query}` }, signal),
        pull,
        tag,
        deps,
      );
      const chart = entry.blobs.find(({ mediaType }) => mediaType === chartMediaType)?.digest;
      if (pull.digest === undefined && pull.packed !== undefined && chart !== pull.packed)
        throw new Error(`its archive is ${chart ?? 'missing'}, but was released as ${pull.packed}`);
      return entry;
    } catch (thrown) {
      failures.push(`${at}: ${(thrown as Error).message}`);
    }
  }
  throw new Error(failures.join('; '));
}

async function pullFrom(
  open: OpenHttp,
  { name, digest }: Pull,
  tag: string,
  { store, signal, architectures, sources }: FetchDeps,
): Promise<Entry> {
  const fetchManifest = async (version: string): Promise<{ bytes: Buffer; descriptor: Descriptor }> => {
    const { status, headers, body } = await open(
      { method: 'GET', url: `manifests/${version}`, headers: { accept: anyManifest } },
      signal,
    );
    const bytes = await buffer(body);
    if (status !== 200) throw new Error(`the manifest ${version} returned status ${status}`);
    if (version.includes(':') && digestOf(bytes) !== version)
      throw new Error(`the manifest ${version} does not match its digest`);
    const mediaType = headers['content-type']?.split(';')[0] ?? '';
    if (!isManifest({ mediaType })) throw new Error(`the manifest ${version} has the unsupported type ${mediaType}`);
    return { bytes, descriptor: await store.put(mediaType, bytes) };
  };
  const cached = digest === undefined ? undefined : await store.read(digest);
  const root =
    cached === undefined
      ? (await fetchManifest(digest ?? tag)).descriptor
      : { mediaType: mediaTypeOf(cached), digest: digestOf(cached), size: cached.length };
  const entry = await walkEntry(
    name,
    root,
    architectures,
    async (manifest) => (await store.read(manifest.digest)) ?? (await fetchManifest(manifest.digest)).bytes,
  );
  // A cached manifest does not show that this endpoint has the blobs.
  const isCached = (await Promise.all(entry.blobs.map((blob) => store.has(blob)))).every(Boolean);
  if (cached !== undefined && !isCached) await fetchManifest(root.digest);
  for (const blob of entry.blobs)
    sources.set(blob.digest, (one, headers) =>
      open({ method: 'GET', url: `blobs/${one.digest}`, headers, isSingleAttempt: true }, signal),
    );
  return entry;
}

/** Only OCI manifests may leave out their media type. */
function mediaTypeOf(bytes: Buffer): string {
  const { mediaType } = JSON.parse(bytes.toString()) as { mediaType?: string };
  return mediaType ?? (parseManifest(bytes).config === undefined ? indexType : manifestType);
}
