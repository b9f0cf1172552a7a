import { buffer } from 'node:stream/consumers';
import { describe, expect, it } from 'vitest';
import { memoryContent } from '../testing/memory-content.ts';
import { registryResponder } from './answer-registry.ts';

const content = memoryContent({
  'docker.io/library/nginx:1': 'from docker.io',
  'quay.io/library/nginx:1': 'from quay.io',
  'ghcr.io/a/b/c:v1': '0123456789',
  'rackwright.invalid/files/crds-v1.yaml:latest': 'kind: List',
});
const [docker, quay, deep] = content.entries.map(({ root }) => root.digest);
const layer = content.entries[2]?.blobs.at(-1)?.digest ?? '';

async function send(path: string, headers = {}, method = 'GET', isFilling = false) {
  const { body, ...response } = registryResponder(
    content,
    () => isFilling,
  )({ method, path, headers, remoteAddress: '' });
  return {
    ...response,
    text: body === undefined ? undefined : String(body instanceof Uint8Array ? body : await buffer(body)),
  };
}

describe('registryResponder', () => {
  it.each([
    ['/v2/library/nginx/manifests/1?ns=docker.io', docker],
    ['/v2/library/nginx/manifests/1?ns=quay.io', quay],
    ['/v2/quay.io/library/nginx/manifests/1', quay],
    ['/v2/a/b/c/manifests/v1', deep],
    [`/v2/a/b/c/manifests/${deep}?ns=ghcr.io`, deep],
  ])('resolves %s', async (path, digest) => {
    expect(await send(path, {}, 'HEAD')).toMatchObject({
      status: 200,
      headers: { 'Docker-Content-Digest': digest, 'Content-Type': 'application/vnd.oci.image.manifest.v1+json' },
      text: undefined,
    });
  });

  it.each([
    '/v2/library/nginx/manifests/1',
    '/v2/a/b/c/manifests/v1?ns=docker.io',
    `/v2/a/manifests/${layer}`,
    '/v2/a/blobs/../../x',
    '/files/other',
  ])('does not know %s', async (path) => expect(await send(path)).toMatchObject({ status: 404 }));

  it.each([
    [{ range: 'bytes=7-' }, 206, '789'],
    [{ range: 'bytes=1-2' }, 206, '12'],
    [{ range: 'bytes=7-', 'if-range': '"other"' }, 200, '0123456789'],
    [{ range: 'bytes=10-' }, 416, undefined],
  ])('answers a blob request with %j', async (headers, status, text) => {
    expect(await send(`/v2/a/b/c/blobs/${layer}`, headers)).toMatchObject({ status, text });
  });

  it('lists tags, and serves files by name', async () => {
    expect(JSON.parse((await send('/v2/a/b/c/tags/list')).text ?? '')).toMatchObject({ tags: ['v1'] });
    expect(await send('/files/crds-v1.yaml')).toMatchObject({ status: 200, text: 'kind: List' });
  });

  it('refuses writes, and asks clients to retry while it is being filled', async () => {
    expect(await send('/v2/a/blobs/uploads/', {}, 'POST')).toMatchObject({ status: 405 });
    expect(await send('/v2/other/manifests/1', {}, 'HEAD', true)).toMatchObject({ status: 503 });
  });
});
