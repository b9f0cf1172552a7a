import { mkdtemp, readdir, readFile, readlink, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { nodeLargeFiles } from './large-files.ts';

it('a scratch file reads back at any offset and holds no plaintext on disk', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'rackwright-scratch-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const chunks = ['a secret, ', 'and another secret ', 'of the cluster'];
  const file = await nodeLargeFiles.scratch(folder, Readable.from(chunks.map((chunk) => Buffer.from(chunk))));
  onTestFinished(() => file.close());
  expect(await text(file.stream(0, file.sizeBytes))).toBe(chunks.join(''));
  expect(Buffer.from(await file.read(22, 13)).toString()).toBe('secret of the');

  const descriptors = (await readdir('/proc/self/fd')).map((name) => `/proc/self/fd/${name}`);
  const targets = await Promise.all(descriptors.map((path) => readlink(path).catch(() => '')));
  const onDisk = await readFile(descriptors[targets.findIndex((target) => target.startsWith(folder))] ?? '');
  expect([onDisk.length, onDisk.includes('secret')]).toEqual([file.sizeBytes, false]);
});
