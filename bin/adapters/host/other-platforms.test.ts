import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { findLockHolder, lockDirectory } from '../files/lock-directory.ts';
import { nodeFiles } from '../files/node-files.ts';
import { findSudoUser } from './find-sudo-user.ts';
import { nodeNetwork } from './node-network.ts';
import { readStartTime } from './node-processes.ts';

describe.each(['darwin', 'win32'] as const)('with process.platform set to %s', (platform) => {
  let folder: string;
  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), 'rackwright-platform-'));
    vi.spyOn(process, 'platform', 'get').mockReturnValue(platform);
  });
  afterEach(async () => {
    vi.restoreAllMocks();
    await rm(folder, { recursive: true, force: true });
  });

  it('a boot server port is refused with a fault that names Linux', async () => {
    const opening = nodeNetwork.openUdp({ address: '127.0.0.1', port: 16_069, onMessage: () => undefined });
    await expect(opening).rejects.toMatchObject({ code: 'platform/needs-linux' });
  });

  it('the state directory is locked without /proc', async () => {
    expect(await readStartTime(process.pid)).toBe('0');
    const lock = await lockDirectory(folder);
    expect(await findLockHolder(folder)).toBe(process.pid);
    await lock.release();
  });

  it('a secret that was just written counts as private', async () => {
    await nodeFiles.writeAtomically(join(folder, 'age.key'), '', platform === 'win32' ? 0o666 : 0o600);
    expect(await nodeFiles.mode(join(folder, 'age.key'))).toBe(0o600);
  });

  it('sudo does not act for the invoking user, which needs /proc', () => {
    expect(findSudoUser({ SUDO_UID: '501' }, 0, () => 'ada:x:501:20::/Users/ada:/bin/zsh')).toBeUndefined();
  });
});
