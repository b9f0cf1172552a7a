import { buffer } from 'node:stream/consumers';
import { chartMediaType } from '../../../cluster/index.ts';
import type { Descriptor, Entry } from '../../../core/oci-content.ts';
import { digestOf } from '../../artifact/encode-artifact.ts';
import type { BlobStore } from '../blob-store.ts';
import { blobsOf } from '../content.ts';
import { manifestType } from '../manifests.ts';
import type { FetchDeps } from './fetch-deps.ts';

export const fileType = 'application/octet-stream';

const json = (value: unknown): Buffer => Buffer.from(JSON.stringify(value));

async function wrap(
  name: string,
  config: Descriptor,
  layers: ReadonlyMap<string, Descriptor>,
  store: BlobStore,
): Promise<Entry> {
  const titled = [...layers].map(([title, layer]) => ({
    ...layer,
    annotations: { 'org.opencontainers.image.title': title },
  }));
  const root = await store.put(
    manifestType,
    json({ schemaVersion: 2, mediaType: manifestType, config, layers: titled }),
  );
  return { name, root, blobs: blobsOf([{ blobs: [root, config, ...layers.values()] }]), lacks: [] };
}

/** Wraps files in an OCI artifact, with one layer for each, as `oras push` does. */
export const wrapFiles = async (
  name: string,
  files: ReadonlyMap<string, Descriptor>,
  store: BlobStore,
): Promise<Entry> => wrap(name, await store.put('application/vnd.rackwright.files.v1+json', json({})), files, store);

/** Wraps a packaged chart as `helm push` does. */
export async function wrapChart(
  name: string,
  chart: { readonly name: string; readonly version: string },
  archive: Uint8Array,
  store: BlobStore,
): Promise<Entry> {
  const config = await store.put(
    'application/vnd.cncf.helm.config.v1+json',
    json({ name: chart.name, version: chart.version, apiVersion: 'v2' }),
  );
  return wrap(
    name,
    config,
    new Map([[`${chart.name}-${chart.version}.tgz`, await store.put(chartMediaType, archive)]]),
    store,
  );
}

/** Downloads a file that fits into memory. With a `digest`, it must match, and a cached copy is used. */
export async function readUrl(url: string, { openHttp, signal, store }: FetchDeps, digest?: string): Promise<Buffer> {
  const cached = digest === undefined ? undefined : await store.read(digest);
  if (cached !== undefined) return cached;
  const { status, body } = await openHttp({ method: 'GET', url }, signal);
  const bytes = await buffer(body);
  if (status !== 200) throw new Error(`${url} returned status ${status}`);
  if (digest !== undefined && digestOf(bytes) !== digest)
    throw new Error(`it is ${digestOf(bytes)}, but is pinned as ${digest}`);
  return bytes;
}
