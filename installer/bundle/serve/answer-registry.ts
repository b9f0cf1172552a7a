import type { Content, Descriptor } from '../../../core/oci-content.ts';
import type { HttpRequest, HttpResponse } from '../../../core/ports.ts';
import { ownRegistry } from '../../../core/rack-spec/air-gap.ts';
import { parseRange } from '../../../pxe/index.ts';
import { blobsOf, parseName } from '../content.ts';
import { isManifest } from '../manifests.ts';
import { sharedChunks } from './shared-chunks.ts';

const apiVersion = { 'Docker-Distribution-API-Version': 'registry/2.0' };

export function jsonResponse(status: number, value: unknown): HttpResponse {
  const body = Buffer.from(JSON.stringify(value));
  return {
    status,
    headers: { ...apiVersion, 'Content-Type': 'application/json', 'Content-Length': String(body.length) },
    body,
  };
}

const error = (status: number, code: string, message: string): HttpResponse =>
  jsonResponse(status, { errors: [{ code, message }] });

/**
 * Answers the pull requests of the OCI distribution API, and `/files/NAME` for manifests that Flux fetches by URL. While
 * `isFilling`, unknown content gets status 503, because Talos gives up on a 404.
 */
export function registryResponder(
  content: Content,
  isFilling: () => boolean = () => false,
): (request: HttpRequest) => HttpResponse {
  const blobs = new Map(blobsOf(content.entries).map((blob) => [blob.digest, blob]));
  const stream = sharedChunks(content);
  const named = content.entries.map((entry) => ({ ...parseName(entry.name), entry }));
  const unknown = (code: string) =>
    isFilling() ? error(503, 'UNAVAILABLE', 'the registry is being filled') : error(404, code, 'not in the bundle');

  /**
   * A mirror's client names the upstream registry in `ns`. Other clients put it in front of the repository, or leave it
   * out, which is accepted if only one registry has that repository.
   */
  const inRepository = (path: string, ns: string | null) => {
    const at = (full: string) => named.filter(({ host, repository }) => `${host}/${repository}` === full);
    if (ns !== null) return at(`${ns}/${path}`);
    const anywhere = named.filter(({ repository }) => repository === path);
    const isUnique = anywhere.every(({ host }) => host === anywhere[0]?.host);
    return [at(path), at(`${ownRegistry}/${path}`)].find((some) => some.length > 0) ?? (isUnique ? anywhere : []);
  };

  const send = ({ mediaType, digest, size }: Descriptor, { method, headers }: HttpRequest): HttpResponse => {
    const etag = `"${digest}"`;
    const { range: asked, 'if-range': ifRange = etag } = headers;
    const range = typeof asked === 'string' && ifRange === etag ? parseRange(asked, size) : undefined;
    if (range === 'unsatisfiable')
      return { status: 416, headers: { 'Content-Range': `bytes */${size}`, 'Content-Length': '0' } };
    const { start, end } = range ?? { start: 0, end: size };
    return {
      status: range === undefined ? 200 : 206,
      headers: {
        ...apiVersion,
        'Content-Type': isManifest({ mediaType }) ? mediaType : 'application/octet-stream',
        'Content-Length': String(end - start),
        'Docker-Content-Digest': digest,
        'Accept-Ranges': 'bytes',
        ETag: etag,
        ...(range && { 'Content-Range': `bytes ${start}-${end - 1}/${size}` }),
      },
      ...(method === 'GET' && {
        body: stream({ digest, size }, start, end),
      }),
    };
  };

  return (request) => {
    if (request.method !== 'GET' && request.method !== 'HEAD')
      return error(405, 'UNSUPPORTED', 'the registry is read-only');
    const [encoded = '', query] = request.path.split('?');
    const [path, ns] = [encoded.replaceAll(/%3a/gi, ':'), new URLSearchParams(query).get('ns')];
    if (path === '/v2/' || path === '/v2') return jsonResponse(200, {});
    if (path.startsWith('/files/')) {
      const file = inRepository(path.slice(1), ownRegistry)
        .find(({ tag }) => tag === 'latest')
        ?.entry.blobs.at(-1);
      return file !== undefined && content.has(file.digest) ? send(file, request) : unknown('BLOB_UNKNOWN');
    }
    const [, name = '', kind, reference = ''] = /^\/v2\/(.+)\/(manifests|blobs|tags)\/([^/]+)$/.exec(path) ?? [];
    if (kind === 'tags' && reference === 'list') {
      const found = inRepository(name, ns);
      const tags = found.flatMap(({ tag }) => tag ?? []).toSorted();
      return found.length === 0 ? unknown('NAME_UNKNOWN') : jsonResponse(200, { name, tags });
    }
    if (kind === 'blobs' || (kind === 'manifests' && reference.includes(':'))) {
      const blob = blobs.get(reference);
      const isThere = blob !== undefined && content.has(reference) && (kind === 'blobs' || isManifest(blob));
      return isThere ? send(blob, request) : unknown(kind === 'blobs' ? 'BLOB_UNKNOWN' : 'MANIFEST_UNKNOWN');
    }
    if (kind !== 'manifests') return error(404, 'UNSUPPORTED', 'no such route');
    const entry = inRepository(name, ns).find(({ tag }) => tag === reference)?.entry;
    return entry !== undefined && content.has(entry.root.digest)
      ? send(entry.root, request)
      : unknown('MANIFEST_UNKNOWN');
  };
}
