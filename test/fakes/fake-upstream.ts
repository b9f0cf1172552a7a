import { createHash } from 'node:crypto';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { HttpRequest, HttpResponse } from '../../core/ports.ts';
import { tarOf } from '../../pxe/index.ts';

export const digestOf = (bytes: Uint8Array): string => `sha256:${createHash('sha256').update(bytes).digest('hex')}`;

const types = {
  index: 'application/vnd.oci.image.index.v1+json',
  manifest: 'application/vnd.oci.image.manifest.v1+json',
  config: 'application/vnd.oci.image.config.v1+json',
  layer: 'application/vnd.oci.image.layer.v1.tar+gzip',
  chart: 'application/vnd.cncf.helm.chart.content.v1.tar+gzip',
};

interface Descriptor {
  readonly mediaType: string;
  readonly digest: string;
  readonly size: number;
}

/**
 * A registry that has every tag. Under `charts/` it is a Helm chart. Elsewhere it is an index for amd64 and arm64, whose
 * images have a layer that all share and one of their own.
 */
export class FakeUpstream {
  readonly blobs = new Map<string, { readonly mediaType: string; readonly bytes: Buffer }>();
  /** Changing it gives every tag other content. */
  build = 1;
  /** Bytes that are added as a further layer to a repository's amd64 image. */
  readonly padding = new Map<string, Uint8Array>();

  async resolve(repository: string, tag: string): Promise<Descriptor> {
    if (repository.startsWith('charts/')) {
      const name = repository.slice('charts/'.length);
      const chart = await tarOf([
        [`${name}/Chart.yaml`, Buffer.from(`apiVersion: v2\nname: ${name}\nversion: ${tag}\n`)],
      ]);
      const config = this.#put('application/vnd.cncf.helm.config.v1+json', { name, version: tag });
      return this.#put(types.manifest, {
        schemaVersion: 2,
        mediaType: types.manifest,
        config,
        layers: [this.#put(types.chart, gzipSync(chart))],
      });
    }
    const manifests: object[] = [];
    for (const architecture of ['amd64', 'arm64']) {
      const texts = { shared: architecture, own: `${repository}:${tag} ${architecture} ${this.build}` };
      const tars = await Promise.all(Object.entries(texts).map(([name, text]) => tarOf([[name, Buffer.from(text)]])));
      const padding = architecture === 'amd64' ? this.padding.get(repository) : undefined;
      if (padding !== undefined) tars.push(await tarOf([['padding', padding]]));
      const platform = { architecture, os: 'linux' };
      const config = this.#put(types.config, { ...platform, rootfs: { type: 'layers', diff_ids: tars.map(digestOf) } });
      const layers = tars.map((tar) => this.#put(types.layer, gzipSync(tar, { level: 0 })));
      manifests.push({
        ...this.#put(types.manifest, { schemaVersion: 2, mediaType: types.manifest, config, layers }),
        platform,
      });
    }
    // Indented, so that an index that was encoded again would get another digest.
    return this.#put(
      types.index,
      Buffer.from(JSON.stringify({ schemaVersion: 2, mediaType: types.index, manifests }, undefined, 3)),
    );
  }

  readonly answer = async ({ path, headers }: Pick<HttpRequest, 'path' | 'headers'>): Promise<HttpResponse> => {
    const [, repository = '', version = ''] = /^\/v2\/(.+)\/(?:manifests|blobs)\/([^/?]+)/.exec(path) ?? [];
    const digest = version === '' || version.includes(':') ? version : (await this.resolve(repository, version)).digest;
    const blob = this.blobs.get(digest);
    if (blob === undefined) return { status: path === '/v2/' ? 200 : 404, headers: { 'content-length': '0' } };
    const start = Number(/^bytes=(\d+)-$/.exec(String(headers['range']))?.[1] ?? 0);
    const [size, body] = [blob.bytes.length, blob.bytes.subarray(start)];
    const range = start === 0 ? {} : { 'content-range': `bytes ${start}-${size - 1}/${size}` };
    const common = {
      'content-type': blob.mediaType,
      'content-length': String(body.length),
      'docker-content-digest': digest,
    };
    return { status: start === 0 ? 200 : 206, headers: { ...common, ...range }, body };
  };

  /** A lock file that pins these references to this registry's content, in place of their released digests. */
  async lockFor(items: readonly { readonly kind: string; readonly reference: string }[]): Promise<string> {
    const digests: Record<string, string> = {};
    for (const { kind, reference } of items) {
      const [, repository, tag = ''] = /^(?:oci:\/\/)?(?:[^/]*[.:][^/]*\/)?(.*):([^:/]+)$/.exec(reference) ?? [];
      if (
        repository !== undefined &&
        (kind === 'image' || reference.startsWith('oci://')) &&
        !reference.startsWith('rackwright.invalid')
      )
        digests[reference] = (await this.resolve(repository, tag)).digest;
    }
    return JSON.stringify({ lockVersion: 1, assets: {}, digests });
  }

  /** Writes an OCI layout with one image, as `bundle create --image` takes it. */
  async writeLayout(folder: string): Promise<void> {
    const manifests = [await this.resolve('rackwright', 'test')];
    await mkdir(join(folder, 'blobs/sha256'), { recursive: true });
    await writeFile(join(folder, 'index.json'), JSON.stringify({ schemaVersion: 2, manifests }));
    for (const [digest, { bytes }] of this.blobs)
      await writeFile(join(folder, 'blobs', digest.replace(':', '/')), bytes);
  }

  #put(mediaType: string, value: object): Descriptor {
    const bytes = Buffer.isBuffer(value) ? value : Buffer.from(JSON.stringify(value));
    this.blobs.set(digestOf(bytes), { mediaType, bytes });
    return { mediaType, digest: digestOf(bytes), size: bytes.length };
  }
}
