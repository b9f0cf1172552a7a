import { createHash } from 'node:crypto';
import { Readable } from 'node:stream';
import { expect, it } from 'vitest';
import type { OpenHttp } from '../../core/ports.ts';
import { MemoryFiles } from '../../test/fakes/memory-files.ts';
import { pushImage } from './push-image.ts';

it('pushes nothing of a manifest whose blobs it cannot list', async () => {
  const manifest = '{"layers":"none"}';
  const hash = createHash('sha256').update(manifest).digest('hex');
  const index = { manifests: [{ mediaType: 'application/vnd.oci.image.manifest.v1+json', digest: `sha256:${hash}` }] };
  const files = new MemoryFiles();
  await files.writeAtomically('/image/index.json', JSON.stringify(index), 0o644);
  await files.writeAtomically(`/image/blobs/sha256/${hash}`, manifest, 0o644);
  const methods: string[] = [];
  const openHttp: OpenHttp = async ({ method }) => {
    methods.push(method);
    return { status: 404, headers: {}, body: Readable.from([]) };
  };
  const push = { folder: '/image', url: 'oci://registry.lab/agent', version: '1', insecure: false, login: undefined };
  await expect(pushImage(push, { files, openHttp }, new AbortController().signal)).rejects.toMatchObject({
    code: 'installer/image-unreadable',
    message: expect.stringContaining(hash) as unknown,
  });
  expect(methods).toEqual(['GET']);
});
