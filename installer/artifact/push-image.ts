import { join } from 'node:path';
import { z } from 'zod';
import { defineFault } from '../../core/fault.ts';
import type { Files, OpenHttp } from '../../core/ports.ts';
import { anyManifest } from '../preflight/probes/probe-image.ts';
import { connectRegistry, type RegistryRequest, type RegistryTarget, registryRefused } from './connect-registry.ts';
import { digestOf } from './encode-artifact.ts';
import { pushBlob } from './push-artifact.ts';

const imageUnreadable = defineFault<{ folder: string; why: string }>('installer/image-unreadable', {
  kind: 'operator',
  exitCode: 4,
  title: ({ folder, why }) => `${folder} does not hold a complete OCI image: ${why}`,
  state: () => 'The tag was not changed.',
  remedy: () =>
    'The release archive and the .deb include the image. Otherwise unpack node-agent-VERSION.oci.tar of the release and pass its folder with --image.',
});

const imageDiffers = defineFault<{ at: string; digest: string }>('installer/image-differs', {
  kind: 'operator',
  exitCode: 3,
  title: ({ at, digest }) => `${at} names another image than this one, whose digest is ${digest}`,
  state: () => 'The tag was not changed.',
  remedy: () =>
    'Nodes keep the image that they have cached under a tag. Set a new tag, such as this version, in nodeAgent.',
});

const descriptor = z.object({ mediaType: z.string(), digest: z.string().regex(/^sha256:[0-9a-f]{64}$/) });
type Descriptor = z.infer<typeof descriptor>;

/** The references of an image index or an image manifest. */
const references = z.object({
  manifests: z.array(descriptor).default([]),
  config: descriptor.optional(),
  layers: z.array(descriptor).default([]),
});

export interface ImagePush extends RegistryTarget {
  /** An OCI image layout with one image or index. */
  readonly folder: string;
  /** A tag or a digest. */
  readonly version: string;
}

type Reading = Pick<Files, 'open' | 'readText'>;

/**
 * Pushes an image with all its architectures and reads it back. It never moves an existing tag. Faults:
 * `installer/image-unreadable`, `installer/image-differs`, `installer/registry-refused`.
 */
export async function pushImage(
  push: ImagePush,
  { files, openHttp }: { readonly files: Reading; readonly openHttp: OpenHttp },
  signal: AbortSignal,
): Promise<{ readonly digest: string; readonly result: 'pushed' | 'unchanged' }> {
  const { folder, url, version } = push;
  const [root] = parseReferences((await files.readText(join(folder, 'index.json'))) ?? '')?.manifests ?? [];
  if (root === undefined) throw imageUnreadable({ folder, why: 'index.json is missing or lists no image' });
  const { digest } = root;
  const differs = () => imageDiffers({ at: `${url} ${version}`, digest });
  if (version.startsWith('sha256:') && version !== digest) throw differs();
  const request = connectRegistry(push, openHttp, signal);
  const readTag = () =>
    request({ method: 'GET', url: `manifests/${version}`, headers: { accept: anyManifest } }, [200, 404]);
  const before = await readTag();
  if (digestOf(before.bytes) === digest) return { digest, result: 'unchanged' };
  if (before.status === 200) throw differs();
  await pushManifest(root, version, { folder, files }, request);
  if (digestOf((await readTag()).bytes) === digest) return { digest, result: 'pushed' };
  throw registryRefused({ url, why: `the push was accepted, but ${version} does not point to it` });
}

/** Pushes what a manifest refers to, and then the manifest. */
async function pushManifest(
  manifest: Descriptor,
  name: string,
  layout: { readonly folder: string; readonly files: Reading },
  request: RegistryRequest,
): Promise<void> {
  const { folder, files } = layout;
  const read = (blob: Descriptor) => readBlob(folder, blob, files);
  const bytes = await read(manifest);
  const parsed = parseReferences(new TextDecoder().decode(bytes));
  if (parsed === undefined) throw imageUnreadable({ folder, why: `${manifest.digest} is not an OCI manifest` });
  const { manifests, config, layers } = parsed;
  for (const one of manifests) await pushManifest(one, one.digest, layout, request);
  for (const blob of config === undefined ? layers : [config, ...layers])
    await pushBlob({ digest: blob.digest, bytes: await read(blob) }, request);
  await request(
    { method: 'PUT', url: `manifests/${name}`, headers: { 'content-type': manifest.mediaType }, bytes },
    [201],
  );
}

async function readBlob(folder: string, { digest }: Descriptor, files: Reading): Promise<Uint8Array<ArrayBuffer>> {
  const file = await files.open(join(folder, 'blobs', ...digest.split(':')));
  if (file === undefined) throw imageUnreadable({ folder, why: `${digest} is missing` });
  try {
    const bytes = new Uint8Array(await file.read(0, file.sizeBytes));
    if (digestOf(bytes) !== digest) throw imageUnreadable({ folder, why: `${digest} is damaged` });
    return bytes;
  } finally {
    await file.close();
  }
}

function parseReferences(text: string): z.infer<typeof references> | undefined {
  try {
    return references.parse(JSON.parse(text));
  } catch {
    return undefined;
  }
}
