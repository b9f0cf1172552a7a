import { expect, it } from 'vitest';
import { MemoryFiles } from '../../test/fakes/memory-files.ts';
import { readPowerLogins, savePowerLogin } from './power-logins.ts';

it('stores a default login and per-machine logins encrypted', async () => {
  const files = new MemoryFiles();
  const place = { stateDirectory: '/state', identityPath: '/age.key' };
  const save = (user: string, password: string, ...machines: string[]) =>
    savePowerLogin(place, { login: { user, password }, machines }, files);
  expect(await readPowerLogins(place, files)).toEqual({ machines: {} });
  await save('root', 'calvin');
  const path = await save('admin', 'xyzzy', 'cp-1');
  expect(await readPowerLogins(place, files)).toEqual({
    all: { user: 'root', password: 'calvin' },
    machines: { 'cp-1': { user: 'admin', password: 'xyzzy' } },
  });
  const [kept, mode] = [await files.readText(path), await files.mode(path)];
  expect([mode, kept?.includes('calvin'), kept?.includes('xyzzy')]).toEqual([0o600, false, false]);
});
