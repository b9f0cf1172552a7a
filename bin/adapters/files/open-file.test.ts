import { execFileSync } from 'node:child_process';
import { chmod, chown, mkdir, mkdtemp, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { ensureOwnFolder } from './ensure-own-folder.ts';
import { nodeLargeFiles } from './large-files.ts';
import { lockDirectory } from './lock-directory.ts';
import { nodeFiles } from './node-files.ts';

let directory: string;
const at = (name: string) => join(directory, name);

beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'rackwright-prepared-'));
});
afterEach(() => rm(directory, { recursive: true, force: true }));

describe('a place that another user of this computer has prepared', () => {
  it('is not waited for and given nothing when a pipe stands where a file should be', async () => {
    execFileSync('mkfifo', [at('journal.jsonl')]);
    const refused = { code: 'platform/no-file', exitCode: 4 };
    const append = () => nodeFiles.appendDurably(at('journal.jsonl'), 'serials');
    await expect(nodeFiles.readText(at('journal.jsonl'))).rejects.toMatchObject(refused);
    await expect(append()).rejects.toMatchObject(refused);
    await expect(nodeLargeFiles.append(at('journal.jsonl'))).rejects.toMatchObject(refused);
    await expect(nodeFiles.readText('/dev/null')).resolves.toBe('');
  });

  it('is no state directory when all may write in it, or in a folder above it', async () => {
    await mkdir(at('open/state'), { recursive: true, mode: 0o700 });
    await (await lockDirectory(at('open/state'))).release();
    await symlink(at('open/state'), at('link'));
    await chmod(at('open'), 0o777);
    for (const path of ['open', 'open/state', 'link'])
      await expect(lockDirectory(at(path))).rejects.toMatchObject({
        code: 'platform/folder-open',
        exitCode: 3,
        remedy: `Look whether all in it is yours, then run: chmod o-w ${at('open')}`,
      });
    // Where only the owner of a file may take it away, a folder of ours stays ours; but others may put files there.
    await chmod(at('open'), 0o1777);
    await expect(ensureOwnFolder(at('open/state'))).resolves.toBeUndefined();
    await expect(ensureOwnFolder(at('open'))).rejects.toMatchObject({ code: 'platform/folder-open' });
  });

  it.runIf(process.getuid?.() === 0)('is no state directory when it is his', async () => {
    await chown(directory, 65_534, 65_534);
    await expect(ensureOwnFolder(directory, { uid: 1000 })).rejects.toMatchObject({ code: 'platform/folder-open' });
    await expect(ensureOwnFolder(directory, { uid: 65_534 })).resolves.toBeUndefined();
  });
});
