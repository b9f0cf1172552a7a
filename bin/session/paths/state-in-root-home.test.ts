import { beforeEach, describe, expect, it } from 'vitest';
import { CliWorld } from '../../../test/fakes/cli-world.ts';
import { ensureStateNotInRootHome } from './state-in-root-home.ts';

describe('state in root’s home', () => {
  let files: CliWorld['files'];
  const sudo = { HOME: '/home/ada', SUDO_UID: '1000' };
  beforeEach(async () => {
    ({ files } = new CliWorld());
    await files.writeAtomically('/root/.local/state/rackwright/lab/secrets.age', '', 0o600);
  });

  it('is reported under sudo, with the commands that copy it', async () => {
    await expect(ensureStateNotInRootHome('lab', { env: sudo, files })).rejects.toMatchObject({
      code: 'bin/state-in-root-home',
      remedy: expect.stringContaining('cp -aT /root/.local/state/rackwright/lab /home/ada/.local/state/') as string,
    });
  });

  it('is ignored once the user has the rack’s secrets', async () => {
    await files.writeAtomically('/home/ada/.local/state/rackwright/lab/secrets.age', '', 0o600);
    await expect(ensureStateNotInRootHome('lab', { env: sudo, files })).resolves.toBeUndefined();
  });

  it.each([
    ['another rack', 'other', sudo],
    ['root itself', 'lab', { HOME: '/root' }],
  ])('is ignored for %s', async (_case, rack, env) => {
    await expect(ensureStateNotInRootHome(rack, { env, files })).resolves.toBeUndefined();
  });
});
