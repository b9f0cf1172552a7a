import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createWriteStream } from 'node:fs';
import { mkdir, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { PassThrough, Transform } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';

export interface ImageFacts {
  /** The directory that becomes the root filesystem, by OCI architecture name such as `amd64`. */
  readonly roots: ReadonlyMap<string, string>;
  readonly entrypoint: readonly string[];
  readonly labels: Readonly<Record<string, string>>;
  /** The reference name in `index.json`. */
  readonly tag: string;
}

interface Blob {
  readonly digest: string;
  readonly size: number;
}

const types = {
  layer: 'application/vnd.oci.image.layer.v1.tar+gzip',
  config: 'application/vnd.oci.image.config.v1+json',
  manifest: 'application/vnd.oci.image.manifest.v1+json',
  index: 'application/vnd.oci.image.index.v1+json',
};

/** Makes GNU tar record nothing about the host or the time of the build. */
export const reproducibleTarOptions = [
  '--sort=name',
  '--mtime=@0',
  '--owner=0',
  '--group=0',
  '--numeric-owner',
  '--format=gnu',
];

/**
 * Writes an index of one single-layer image per architecture, in the OCI 1.1 layout. The same content gives the same
 * digest on every host. Returns the digest of the index.
 */
export async function writeImage(folder: string, facts: ImageFacts): Promise<string> {
  const { roots, entrypoint, labels, tag } = facts;
  const blobs = join(folder, 'blobs', 'sha256');
  await rm(folder, { recursive: true, force: true });
  await mkdir(blobs, { recursive: true });
  const put = async (type: string, value: object) => {
    const text = JSON.stringify(value);
    const digest = createHash('sha256').update(text).digest('hex');
    await writeFile(join(blobs, digest), text);
    return { mediaType: type, digest: `sha256:${digest}`, size: Buffer.byteLength(text) };
  };

  const manifests: object[] = [];
  for (const [architecture, root] of roots) {
    const { layer, content } = await writeLayer(root, blobs);
    const platform = { architecture, os: 'linux' };
    const config = await put(types.config, {
      ...platform,
      created: '1970-01-01T00:00:00Z',
      config: { Entrypoint: entrypoint, Env: ['PATH=/usr/sbin:/usr/bin', 'TZ=UTC'], Labels: labels },
      rootfs: { type: 'layers', diff_ids: [`sha256:${content}`] },
    });
    const layers = [{ mediaType: types.layer, digest: `sha256:${layer.digest}`, size: layer.size }];
    const manifest = await put(types.manifest, { schemaVersion: 2, mediaType: types.manifest, config, layers });
    manifests.push({ ...manifest, platform });
  }
  const index = await put(types.index, { schemaVersion: 2, mediaType: types.index, manifests });
  const named = { ...index, annotations: { 'org.opencontainers.image.ref.name': tag } };
  await writeFile(join(folder, 'oci-layout'), JSON.stringify({ imageLayoutVersion: '1.0.0' }));
  await writeFile(
    join(folder, 'index.json'),
    JSON.stringify({ schemaVersion: 2, mediaType: types.index, manifests: [named] }),
  );
  return index.digest;
}

/** Writes the layer. `layer` is the digest of the compressed archive, `content` that of the uncompressed one. */
async function writeLayer(root: string, blobs: string): Promise<{ readonly layer: Blob; readonly content: string }> {
  // The image also runs as the user `nobody`, so files must be readable regardless of the builder's umask.
  const tar = spawn('tar', ['-c', ...reproducibleTarOptions, '--mode=a+rX', '-C', root, '.'], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const exited = once(tar, 'close');
  const [content, packed] = [hashingStream(), hashingStream()];
  const file = join(blobs, 'layer');
  await pipeline(tar.stdout, content.stream, createGzip(), packed.stream, createWriteStream(file));
  const [code] = (await exited) as (number | null)[];
  if (code !== 0) throw new Error(`tar could not pack ${root}`);
  const layer = packed.blob();
  await rename(file, join(blobs, layer.digest));
  return { layer, content: content.blob().digest };
}

function hashingStream(): { readonly stream: Transform; blob(): Blob } {
  const hash = createHash('sha256');
  let size = 0;
  const stream = new PassThrough({
    transform(chunk: Buffer, _encoding, next) {
      hash.update(chunk);
      size += chunk.length;
      next(null, chunk);
    },
  });
  return { stream, blob: () => ({ digest: hash.digest('hex'), size }) };
}
