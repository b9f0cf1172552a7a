import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { packTar, tarOf } from './pack-tar.ts';

it('gives the same bytes at any time and on any host', async () => {
  const archive = await tarOf([['platform/a.yaml', Buffer.from('a: 1\n')]]);
  expect(createHash('sha256').update(archive).digest('hex')).toMatchInlineSnapshot(
    `"692ad3187fa071f389443066d08e26f71a82806b14bfdb0cef2d90d58aaf609e"`,
  );
});

it('fails when a member is shorter than declared', async () => {
  await expect(Array.fromAsync(packTar([{ name: 'a', sizeBytes: 2, content: [Uint8Array.of(1)] }]))).rejects.toThrow(
    /mismatch/,
  );
});
