import { execFileSync } from 'node:child_process';
import { chmod, chown, mkdir, mkdtemp, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { mentioning } from '../../../test/fakes/mentions.ts';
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

describe('a path prepared by another local user', () => {
  it('rejects a named pipe in place of a file without blocking or writing', async () => {
    execFileSync('mkfifo', [at('journal.jsonl')]);
    const refused = { code: 'platform/no-file', exitCode: 4 };
    const append = () => nodeFiles.appendDurably(at('journal.jsonl'), 'serials');
    await expect(nodeFiles.readText(at('journal.jsonl'))).rejects.toMatchObject(refused);
    await expect(append()).rejects.toMatchObject(refused);
    await expect(nodeLargeFiles.append(at('journal.jsonl'))).rejects.toMatchObject(refused);
    await expect(nodeFiles.readText('/dev/null')).resolves.toBe('');
  });

  it('rejects a state directory if it or a parent is world-writable', async () => {
    await mkdir(at('open/state'), { recursive: true, mode: 0o700 });
    await (await lockDirectory(at('open/state'))).release();
    await symlink(at('open/state'), at('link'));
    await chmod(at('open'), 0o777);
    for (const path of ['open', 'open/state', 'link'])
      await expect(lockDirectory(at(path))).rejects.toMatchObject({
        code: 'platform/folder-open',
        exitCode: 3,
        remedy: mentioning(`chmod o-w ${at('open')}`),
      });
    // The sticky bit protects a subdirectory from replacement, but others can still add files to the sticky directory.
    await chmod(at('open'), 0o1777);
    await expect(ensureOwnFolder(at('open/state'))).resolves.toBeUndefined();
    await expect(ensureOwnFolder(at('open'))).rejects.toMatchObject({ code: 'platform/folder-open' });
  });

  it.runIf(process.getuid?.() === 0)('rejects a state directory that another user owns', async () => {
    await chown(directory, 65_534, 65_534);
    await expect(ensureOwnFolder(directory, { uid: 1000 })).rejects.toMatchObject({ code: 'platform/folder-open' });
    await expect(ensureOwnFolder(directory, { uid: 65_534 })).resolves.toBeUndefined();
  });
});
