import { describe, expect, it } from 'vitest';
import type { ProgramCall } from '../../core/ports.ts';
import { registryLogin } from './registry-login.ts';

const auth = Buffer.from('me:pass:word').toString('base64');

function loginFor(url: string, config: unknown, env = {}) {
  const text = typeof config === 'string' ? config : JSON.stringify(config);
  const files = { readText: async (path: string) => (path === '/home/me/.docker/config.json' ? text : undefined) };
  const runProgram = async ({ argv, input, onOutput }: ProgramCall) => {
    if (argv[0] !== 'docker-credential-pass') return { exitCode: undefined, output: 'ENOENT' };
    onOutput?.(JSON.stringify({ Username: 'helper', Secret: input }), () => undefined);
    return { exitCode: 0, output: '' };
  };
  return registryLogin(url, { env: { HOME: '/home/me', ...env }, files: files as never, runProgram });
}

describe('registryLogin', () => {
  it.each([
    ['oci://registry.example:5000/rack', 'registry.example:5000'],
    ['oci://docker.io/me/rack', 'https://index.docker.io/v1/'],
  ])('reads the login for %s from Docker’s config', async (url, server) => {
    expect(await loginFor(url, { auths: { [server]: { auth } } })).toEqual({ user: 'me', password: 'pass:word' });
  });

  it('never uses the login of another registry', async () => {
    const config = { auths: { 'registry.example': { auth } }, credsStore: 'pass' };
    expect(await loginFor('oci://registry.example:5000/rack', config)).toBeUndefined();
  });

  it('prefers the environment', async () => {
    const env = { RACKWRIGHT_REGISTRY_USER: 'ci', RACKWRIGHT_REGISTRY_PASSWORD: 'token' };
    expect(await loginFor('oci://a.example/b', 'broken', env)).toEqual({ user: 'ci', password: 'token' });
  });

  it.each([{ credHelpers: { 'a.example': 'pass' } }, { auths: { 'a.example': {} }, credsStore: 'pass' }])(
    'asks the credential helper of %j',
    async (config) => {
      expect(await loginFor('oci://a.example/b', config)).toEqual({ user: 'helper', password: 'a.example' });
    },
  );

  it.each(['{', { credHelpers: { 'a.example': 'missing' } }])('reports the unusable config %j', async (config) => {
    await expect(loginFor('oci://a.example/b', config)).rejects.toMatchObject({ code: 'bin/docker-login-unreadable' });
  });
});
