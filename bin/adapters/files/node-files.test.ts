import { mkdtemp, readdir, readFile, rm, stat, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { mentioning } from '../../../test/fakes/mentions.ts';
import { nodeFiles } from './node-files.ts';

let directory: string;
const at = (name: string) => join(directory, name);

beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'rackwright-files-'));
});
afterEach(() => rm(directory, { recursive: true, force: true }));

describe('nodeFiles', () => {
  it('returns undefined for a missing file', async () => {
    const answers = [nodeFiles.readText(at('none')), nodeFiles.open(at('none')), nodeFiles.mode(at('none'))];
    expect(await Promise.all(answers)).toEqual([undefined, undefined, undefined]);
  });

  it('writes the exact mode regardless of the umask and leaves no temporary file', async () => {
    await nodeFiles.writeAtomically(at('secrets'), 'one', 0o600);
    await nodeFiles.writeAtomically(at('public'), Uint8Array.of(50), 0o666);
    expect([await nodeFiles.mode(at('secrets')), await nodeFiles.mode(at('public'))]).toEqual([0o600, 0o666]);
    expect([await nodeFiles.readText(at('secrets')), await nodeFiles.readText(at('public'))]).toEqual(['one', '2']);
    expect(await readdir(directory)).toEqual(['public', 'secrets']);
  });

  it('restricts the mode of a replaced file', async () => {
    await nodeFiles.writeAtomically(at('secrets'), 'old', 0o644);
    await nodeFiles.writeAtomically(at('secrets'), 'new', 0o600);
    expect([await nodeFiles.mode(at('secrets')), await nodeFiles.readText(at('secrets'))]).toEqual([0o600, 'new']);
  });

  it('replaces a symlink without changing its target', async () => {
    await nodeFiles.writeAtomically(at('of-somebody'), 'his', 0o644);
    await symlink(at('of-somebody'), at('secrets'));
    await nodeFiles.writeAtomically(at('secrets'), 'ours', 0o600);
    expect([await nodeFiles.readText(at('of-somebody')), await nodeFiles.readText(at('secrets'))]).toEqual([
      'his',
      'ours',
    ]);
    expect([await nodeFiles.mode(at('of-somebody')), await nodeFiles.mode(at('secrets'))]).toEqual([0o644, 0o600]);
  });

  it('keeps the existing entry and reports the reason when a write fails', async () => {
    await nodeFiles.makeDirectory(at('taken/inside'), 0o700);
    await expect(nodeFiles.writeAtomically(at('taken'), 'x', 0o600)).rejects.toMatchObject({
      code: 'platform/path-wrong',
      exitCode: 4,
      remedy: mentioning(at('taken')),
      kind: 'operator',
      message: mentioning(at('taken')),
    });
    expect(await readdir(directory)).toEqual(['taken']);
  });

  it('appends lines to a file that only its owner can read', async () => {
    await nodeFiles.appendDurably(at('journal'), 'a\n');
    await nodeFiles.appendDurably(at('journal'), 'b\n');
    expect(await readFile(at('journal'), 'utf8')).toBe('a\nb\n');
    expect(await nodeFiles.mode(at('journal'))).toBe(0o600);
  });

  it('truncates a file', async () => {
    await nodeFiles.appendDurably(at('journal'), 'a\nhalf');
    await nodeFiles.truncate(at('journal'), 2);
    expect(await nodeFiles.readText(at('journal'))).toBe('a\n');
  });

  it('creates directories with the requested mode and leaves existing ones unchanged', async () => {
    await nodeFiles.makeDirectory(at('a/b'), 0o700);
    await nodeFiles.makeDirectory(at('a/b'), 0o755);
    expect((await stat(at('a/b'))).mode & 0o777).toBe(0o700);
  });

  it('reads any range of a file and streams it in chunks', async () => {
    const content = Uint8Array.from({ length: 700_000 }, (_, index) => index % 251);
    await nodeFiles.writeAtomically(at('uki'), content, 0o644);
    const file = await nodeFiles.open(at('uki'));
    if (file === undefined) throw new Error('no file');
    expect(file.sizeBytes).toBe(700_000);
    expect(await file.read(699_990, 100)).toEqual(content.subarray(699_990));
    const chunks = await Array.fromAsync(file.stream(10, 699_999));
    expect(chunks.length).toBeGreaterThan(1);
    expect(Buffer.concat(chunks).equals(content.subarray(10, 699_999))).toBe(true);
    await file.close();
  });

  it('keeps a file open for repeated durable appends', async () => {
    const file = await nodeFiles.openAppend(at('leases'));
    await file.appendDurably('one\n');
    expect(await nodeFiles.readText(at('leases'))).toBe('one\n');
    await file.appendDurably('two\n');
    await file.close();
    const again = await nodeFiles.openAppend(at('leases'));
    await again.appendDurably('three\n');
    await again.close();
    expect(await nodeFiles.readText(at('leases'))).toBe('one\ntwo\nthree\n');
    await expect(nodeFiles.openAppend(at('no/such/place'))).rejects.toMatchObject({
      code: 'platform/path-wrong',
      remedy: mentioning(at('no/such')),
    });
    // A log whose directory has disappeared is an I/O failure, not invalid input.
    await expect(nodeFiles.appendDurably(at('no/such/journal'), 'x')).rejects.toMatchObject({ exitCode: 1 });
    await expect(nodeFiles.makeDirectory(at('leases'), 0o700)).rejects.toMatchObject({
      exitCode: 4,
      remedy: mentioning(at('leases')),
    });
    await expect(nodeFiles.readText(at('leases/below'))).rejects.toMatchObject({
      remedy: mentioning(at('leases')),
    });
  });
});
