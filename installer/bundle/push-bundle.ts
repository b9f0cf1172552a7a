import { buffer } from 'node:stream/consumers';
import { defineFault } from '../../core/fault.ts';
import type { Descriptor, Entry } from '../../core/oci-content.ts';
import type { OpenHttp } from '../../core/ports.ts';
import {
  connectRegistry,
  type RegistryRequest,
  type RegistryTarget,
  registryRefused,
} from '../artifact/connect-registry.ts';
import { digestOf } from '../artifact/encode-artifact.ts';
import { anyManifest } from '../preflight/probes/probe-image.ts';
import type { Bundle } from './archive/open-bundle.ts';
import { baseMissing } from './bundle-faults.ts';
import { parseName } from './content.ts';
import { isManifest, parseManifest } from './manifests.ts';
import { localFilePrefix } from './needs/file-needs.ts';

const platformsRequired = defineFault<{ names: readonly string[] }>('installer/bundle-lacks-platforms', {
  kind: 'operator',
  exitCode: 3,
  title: ({ names }) =>
    `The registry accepts an index only with all its platforms, and these are pulled by digest:\n  ${names.join('\n  ')}`,
  state: () => 'Everything else was pushed.',
  remedy: () => 'Create the bundle with --all-platforms, and push it again.',
});

const namesCollide = defineFault<{ names: readonly string[] }>('installer/bundle-names-collide', {
  kind: 'operator',
  exitCode: 3,
  title: ({ names }) => `${names.join(' and ')} would get the same name in the registry`,
  state: () => 'Nothing was pushed.',
  remedy: () => 'Pass --keep-hosts, and give each upstream registry its own mirror with overridePath.',
});

/** A blob is uploaded in requests of this size, which bounds the memory. */
const chunkBytes = 32 * 1024 * 1024;

export interface BundlePush extends RegistryTarget {
  /** Puts the upstream registry in front of each repository. */
  readonly keepsHosts: boolean;
  /** `reduced`: the registry refused the original index, and got one with only the bundled platforms. */
  readonly onPushed: (name: string, result: 'pushed' | 'unchanged' | 'reduced') => void;
}

/**
 * Pushes the images and charts of a bundle to a registry, under `url`, and reads each tag back. Faults:
 * `installer/registry-refused`, `installer/bundle-*`.
 */
export async function pushBundle(
  bundle: Bundle,
  push: BundlePush,
  openHttp: OpenHttp,
  signal: AbortSignal,
): Promise<void> {
  const targets = bundle.entries
    .filter(({ name }) => !name.startsWith(localFilePrefix))
    .map((entry) => {
      const { host, repository, tag = entry.root.digest } = parseName(entry.name);
      const path = push.keepsHosts ? `${host.replace(':', '-')}/${repository}` : repository;
      return { entry, tag, url: `${push.url.replace(/\/$/, '')}/${path}` };
    });
  for (const { entry, tag, url } of targets) {
    const other = targets.find(
      (one) => one.url === url && one.tag === tag && one.entry.root.digest !== entry.root.digest,
    );
    if (other !== undefined) throw namesCollide({ names: [entry.name, other.entry.name] });
  }
  const refused: string[] = [];
  for (const { entry, tag, url } of targets) {
    const request = connectRegistry({ ...push, url }, openHttp, signal);
    const readTag = async () =>
      digestOf(
        (await request({ method: 'GET', url: `manifests/${tag}`, headers: { accept: anyManifest } }, [200, 404])).bytes,
      );
    const isUnchanged = (await readTag()) === entry.root.digest;
    const mayReduce = !tag.includes(':') && !bundle.facts.pulledByDigest.includes(entry.name);
    const digest = isUnchanged ? entry.root.digest : await pushEntry(entry, { tag, mayReduce }, bundle, request);
    if (digest === undefined) refused.push(entry.name);
    else if (!isUnchanged && (await readTag()) !== digest)
      throw registryRefused({ url, why: `the push was accepted, but ${tag} does not point to it` });
    else push.onPushed(entry.name, isUnchanged ? 'unchanged' : digest === entry.root.digest ? 'pushed' : 'reduced');
  }
  if (refused.length > 0) throw platformsRequired({ names: refused });
}

/** Returns the digest that the tag got, or `undefined` if the registry refuses an index that must stay as it is. */
async function pushEntry(
  { name, root, blobs }: Entry,
  { tag, mayReduce }: { readonly tag: string; readonly mayReduce: boolean },
  bundle: Bundle,
  request: RegistryRequest,
): Promise<string | undefined> {
  const read = ({ digest, size }: Descriptor) => buffer(bundle.stream(digest, 0, size));
  const put = (version: string, { mediaType }: Descriptor, bytes: Buffer, expected = [201]) =>
    request(
      {
        method: 'PUT',
        url: `manifests/${version}`,
        headers: { 'content-type': mediaType },
        bytes: new Uint8Array(bytes),
      },
      expected,
    );
  for (const blob of blobs.filter((one) => !isManifest(one))) {
    if ((await request({ method: 'HEAD', url: `blobs/${blob.digest}` }, [200, 404])).status === 200) continue;
    if (!bundle.has(blob.digest)) throw baseMissing({ names: [name] });
    await upload(blob, bundle, request);
  }
  for (const child of blobs.filter((one) => isManifest(one) && one.digest !== root.digest).toReversed())
    await put(child.digest, child, await read(child));
  const bytes = await read(root);
  const isBundled = ({ digest }: Descriptor) => blobs.some((one) => one.digest === digest);
  const isComplete = parseManifest(bytes).manifests.every(isBundled);
  // Distribution 2 answers an index with missing children with 400, or with 500 for an OCI index.
  if ((await put(tag, root, bytes, isComplete ? [201] : [201, 400, 404, 500])).status === 201) return root.digest;
  if (!mayReduce) return undefined;
  const index = JSON.parse(bytes.toString()) as { manifests: Descriptor[] };
  const reduced = Buffer.from(JSON.stringify({ ...index, manifests: index.manifests.filter(isBundled) }));
  await put(tag, root, reduced);
  return digestOf(reduced);
}

async function upload({ digest, size }: Descriptor, bundle: Bundle, request: RegistryRequest): Promise<void> {
  const read = async (start: number, end: number) => {
    const bytes = new Uint8Array(end - start);
    for await (const chunk of bundle.stream(digest, start, end, bytes))
      if (chunk.buffer !== bytes.buffer) bytes.set(chunk);
    return bytes;
  };
  const type = { 'content-type': 'application/octet-stream' };
  let { location } = await request({ method: 'POST', url: 'blobs/uploads/' }, [202]);
  for (let at = 0; size > chunkBytes && at < size; at += chunkBytes) {
    const end = Math.min(at + chunkBytes, size);
    const headers = { ...type, 'content-range': `${at}-${end - 1}` };
    ({ location } = await request({ method: 'PATCH', url: location, headers, bytes: await read(at, end) }, [202]));
  }
  const url = `${location}${location.includes('?') ? '&' : '?'}digest=${digest}`;
  await request({ method: 'PUT', url, headers: type, bytes: await read(0, size > chunkBytes ? 0 : size) }, [201]);
}
