import { chmod, chown, link, lstat, mkdir, mkdtemp, readdir, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { largeFilesFor } from '../files/large-files.ts';
import { lockDirectory } from '../files/lock-directory.ts';
import { filesFor } from '../files/node-files.ts';
import { findSudoUser, type SudoUser } from './find-sudo-user.ts';

const passwd = 'root:x:0:0:root:/root:/bin/bash\nalice:x:1000:100:Alice,,,:/home/alice:/bin/bash\n';

describe('findSudoUser', () => {
  it('returns the user who invoked sudo, with their home directory', () => {
    expect(findSudoUser({ SUDO_UID: '1000' }, 0, () => passwd)).toEqual({ uid: 1000, gid: 100, home: '/home/alice' });
  });

  it.each([
    ['root without sudo', {}, 0],
    ['root invoking sudo', { SUDO_UID: '0' }, 0],
    ['a non-root user with SUDO_UID set', { SUDO_UID: '1000' }, 1001],
    ['an unknown SUDO_UID', { SUDO_UID: '1234' }, 0],
  ])('returns undefined for %s', (_who, env, uid) => {
    expect(findSudoUser(env, uid, () => passwd)).toBeUndefined();
  });
});

/** Without root, the caller is the user running the tests, so only the handling of links is tested. */
const isRoot = process.getuid?.() === 0;
const uid = isRoot ? 65_534 : (process.getuid?.() ?? 0);
const caller: SudoUser = { uid, gid: isRoot ? 65_534 : (process.getgid?.() ?? 0), home: '/nonexistent' };

describe('file access under sudo', () => {
  const files = filesFor(caller);
  const largeFiles = largeFilesFor(caller);
  let home: string;
  let roots: string;
  const ownerOf = async (path: string) => (await lstat(path)).uid;

  beforeEach(async () => {
    home = await mkdtemp(join(tmpdir(), 'rackwright-home-'));
    roots = await mkdtemp(join(tmpdir(), 'rackwright-root-'));
    if (isRoot) await chown(home, caller.uid, caller.gid);
    await writeFile(join(roots, 'shadow'), 'secret', { mode: 0o600 });
  });
  afterEach(async () => {
    for (const folder of [home, roots]) await rm(folder, { recursive: true, force: true });
  });

  it('gives directories, journal, configs, images and the lock to the invoking user', async () => {
    const state = join(home, '.local/state/rackwright/rack-7');
    await files.makeDirectory(state, 0o700);
    await files.appendDurably(join(state, 'events.jsonl'), 'one\n');
    await (await files.openAppend(join(state, 'journal.jsonl'))).close();
    await files.writeAtomically(join(home, 'rack-7.kubeconfig'), 'keys', 0o600);
    await (await largeFiles.append(join(state, 'image.part'))).close();
    await largeFiles.rename(join(state, 'image.part'), join(state, 'image'));
    const lock = await lockDirectory(state, caller);
    const names = await readdir(state);
    expect(names).toHaveLength(5);
    const paths = ['.local', '.local/state', '.local/state/rackwright', 'rack-7.kubeconfig'].map((path) =>
      join(home, path),
    );
    for (const path of [...paths, state, ...names.map((name) => join(state, name))])
      expect([path, await ownerOf(path)]).toEqual([path, caller.uid]);
    await lock.release();
  });

  it.runIf(isRoot)('does not follow a link into another user’s directory', async () => {
    await symlink(roots, join(home, 'state'));
    const refused = { code: 'platform/link-refused' };
    await expect(files.makeDirectory(join(home, 'state/rack-7'), 0o700)).rejects.toMatchObject(refused);
    await expect(files.writeAtomically(join(home, 'state/cron'), '', 0o600)).rejects.toMatchObject(refused);
    await expect(files.appendDurably(join(home, 'state/shadow'), 'mine')).rejects.toMatchObject(refused);
    await expect(lockDirectory(join(home, 'state'), caller)).rejects.toMatchObject(refused);
    expect(await readdir(roots)).toEqual(['shadow']);
  });

  it.runIf(isRoot)('does not read, append to or chown a root-owned file through a link', async () => {
    await symlink(join(roots, 'shadow'), join(home, 'journal.jsonl'));
    await expect(files.readText(join(home, 'journal.jsonl'))).rejects.toMatchObject({ code: 'platform/link-refused' });
    await expect(files.appendDurably(join(home, 'journal.jsonl'), 'mine')).rejects.toThrow();
    await link(join(roots, 'shadow'), join(home, 'events.jsonl'));
    await expect(files.appendDurably(join(home, 'events.jsonl'), 'mine')).rejects.toMatchObject({
      code: 'platform/link-refused',
    });
    expect([await readFile(join(roots, 'shadow'), 'utf8'), await ownerOf(join(roots, 'shadow'))]).toEqual([
      'secret',
      0,
    ]);
  });

  it('follows links to the user’s own files', async () => {
    await mkdir(join(home, 'images'));
    await writeFile(join(home, 'images/talos-1.13.efi'), 'UKI');
    await chmod(join(home, 'images/talos-1.13.efi'), 0o644);
    await symlink('images/talos-1.13.efi', join(home, 'talos.efi'));
    expect(await files.readText(join(home, 'talos.efi'))).toBe('UKI');
  });
});
