import { createHash } from 'node:crypto';
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { writeImage } from './write-image.ts';

let folder: string;
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'rackwright-image-'));
});
afterAll(() => rm(folder, { recursive: true, force: true }));

const sha256 = (bytes: Uint8Array) => `sha256:${createHash('sha256').update(bytes).digest('hex')}`;

async function imageOf(name: string): Promise<string> {
  const root = join(folder, `${name}-root`);
  await mkdir(root);
  await writeFile(join(root, 'program'), 'words');
  const facts = {
    roots: new Map([
      ['amd64', root],
      ['arm64', root],
    ]),
    entrypoint: ['/program'],
    labels: {},
    tag: '1.0.0',
  };
  return writeImage(join(folder, name), facts);
}

it('addresses each blob by its content and builds reproducibly', async () => {
  const digest = await imageOf('one');
  expect(await imageOf('other')).toBe(digest);

  const blobs = join(folder, 'one', 'blobs', 'sha256');
  const read = (of: string) => readFile(join(blobs, of.replace('sha256:', '')));
  for (const name of await readdir(blobs)) expect(sha256(await read(name))).toBe(`sha256:${name}`);
  type Part = { digest: string; size: number };
  const index = JSON.parse(String(await read(digest))) as { manifests: [Part] };
  expect(index.manifests).toMatchObject([
    { platform: { architecture: 'amd64' } },
    { platform: { architecture: 'arm64' } },
  ]);
  const manifest = JSON.parse(String(await read(index.manifests[0].digest))) as { config: Part; layers: [Part] };
  const config = JSON.parse(String(await read(manifest.config.digest))) as { rootfs: { diff_ids: string[] } };
  const layer = await read(manifest.layers[0].digest);
  expect(layer.length).toBe(manifest.layers[0].size);
  expect(config.rootfs.diff_ids).toEqual([sha256(gunzipSync(layer))]);
});
