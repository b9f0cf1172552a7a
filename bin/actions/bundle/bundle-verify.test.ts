import { generateKeyPairSync } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { scanTar } from '../../../installer/bundle/archive/scan-tar.ts';
import { operator } from './operator.fixture.ts';

describe('bundle verify', () => {
  const refusal = (code: string, named = '') => ({
    exitCode: 3,
    err: expect.stringMatching(new RegExp(`(?=.*${code})(?=.*${named})`, 's')) as string,
  });

  it('names the blob of a truncated or corrupt bundle', async () => {
    const { create, run, at } = await operator();
    await create('a.bundle');
    const bytes = readFileSync(at('a.bundle'));
    const members = await scanTar({ read: async (start, length) => bytes.subarray(start, start + length) });
    const [name, { offset }] = [...members].at(-1)!;
    writeFileSync(at('cut.bundle'), bytes.subarray(0, offset + 1));
    expect(await run('verify', 'cut.bundle')).toMatchObject(refusal('installer/bundle-corrupt', name.slice(-64)));
    writeFileSync(
      at('flipped.bundle'),
      bytes.map((byte, index) => (index === offset ? byte ^ 1 : byte)),
    );
    expect(await run('verify', 'flipped.bundle')).toMatchObject(refusal('installer/bundle-corrupt', name.slice(-64)));
    for (const length of [0, 700, 1700]) {
      writeFileSync(at('cut.bundle'), bytes.subarray(0, length));
      expect(await run('verify', 'cut.bundle')).toMatchObject(refusal('installer/bundle-corrupt'));
    }
    expect(await run('verify', 'none.bundle')).toMatchObject({ exitCode: 4 });
  });

  it('accepts only the signature of the given key', async () => {
    const { create, run, at } = await operator();
    const pairs = { ed: generateKeyPairSync('ed25519'), ec: generateKeyPairSync('ec', { namedCurve: 'P-256' }) };
    for (const [name, { privateKey, publicKey }] of Object.entries(pairs)) {
      writeFileSync(at(`${name}.key`), privateKey.export({ type: 'pkcs8', format: 'pem' }));
      writeFileSync(at(`${name}.pub`), publicKey.export({ type: 'spki', format: 'pem' }));
      await create(`${name}.bundle`, '--sign-key', `${name}.key`);
      expect(await run('verify', `${name}.bundle`, '--key', `${name}.pub`)).toMatchObject({ exitCode: 0 });
    }
    await create('unsigned.bundle');
    writeFileSync(
      at('edited.bundle'),
      readFileSync(at('ed.bundle'), 'latin1').replace('etcd:v3.6.12', 'etcd:v3.6.13'),
      'latin1',
    );
    for (const name of ['ec', 'unsigned', 'edited'])
      expect(await run('verify', `${name}.bundle`, '--key', 'ed.pub')).toMatchObject(
        refusal('installer/bundle-untrusted'),
      );
    expect(await run('verify', 'ed.bundle', '--key', 'rack.yaml')).toMatchObject({ exitCode: 4 });
  });
});
