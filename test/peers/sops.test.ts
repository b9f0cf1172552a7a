import { mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { generateIdentity, identityToRecipient } from 'age-encryption';
import { execa } from 'execa';
import { expect, it, onTestFinished } from 'vitest';
import { nodeWorld } from '../../bin/node-world.ts';
import { createSecrets, renderSecretsFile } from '../../talos/index.ts';
import { installFromConda } from './install-from-conda.ts';

const rackwright = resolve('bin/rackwright.ts');

it('reads patches, variables and secrets.yaml that the real sops has encrypted', async () => {
  const prefix = await installFromConda('go-sops', '3.13.1', 'sops');
  const cwd = await mkdtemp(join(tmpdir(), 'rackwright-sops-'));
  onTestFinished(() => rm(cwd, { recursive: true, force: true }));
  const identity = await generateIdentity();
  const env = { HOME: cwd, PATH: `${prefix}/bin:${process.env['PATH'] ?? ''}`, SOPS_AGE_KEY: identity };
  const run = (args: string[], more = {}) =>
    execa(process.execPath, [rackwright, ...args], { cwd, env: { ...env, ...more }, extendEnv: false, reject: false });
  const encrypt = async (name: string) =>
    execa(`${prefix}/bin/sops`, ['--encrypt', '--in-place', '--age', await identityToRecipient(identity), name], {
      cwd,
      env,
    });

  const example = await readFile('examples/three-nodes/rack.yaml', 'utf8');
  const keys = 'variablesFile: values.yaml\npatches:\n  all: [{ file: sealed.yaml }, { file: plain.yaml }]\n';
  await writeFile(join(cwd, 'rack.yaml'), `${example.replace(/^patches:\n( .*\n|\n)*/m, '')}\n${keys}`);
  await writeFile(join(cwd, 'sealed.yaml'), 'machine:\n  env:\n    FIRST: canary-patch\n');
  await writeFile(join(cwd, 'plain.yaml'), 'machine:\n  env:\n    SECOND: ${SECOND}\n');
  await writeFile(join(cwd, 'values.yaml'), 'SECOND: canary-variable\n');
  await writeFile(join(cwd, 'secrets.yaml'), renderSecretsFile(await createSecrets(nodeWorld)));
  const token = /token: (\S+)/.exec(await readFile(join(cwd, 'secrets.yaml'), 'utf8'))![1]!;
  for (const name of ['sealed.yaml', 'values.yaml', 'secrets.yaml']) await encrypt(name);

  const withOtherKey = await run(['secrets', 'import', 'secrets.yaml'], { SOPS_AGE_KEY: await generateIdentity() });
  expect([withOtherKey.exitCode, withOtherKey.stderr]).toEqual([4, expect.stringContaining('installer/sops-failed')]);
  expect(await run(['secrets', 'import', 'secrets.yaml'])).toMatchObject({ exitCode: 0 });

  const forReview = await run(['render', 'config', 'cp-1']);
  expect(forReview.stdout).toContain('FIRST');
  expect(forReview.stdout).not.toContain('canary');
  expect(await run(['render', 'config', '--show-secrets', '--to', 'out'])).toMatchObject({ exitCode: 0 });
  const config = await readFile(join(cwd, 'out/cp-1.yaml'), 'utf8');
  for (const value of ['canary-patch', 'canary-variable', token]) expect(config).toContain(value);
  expect((await stat(join(cwd, 'out/cp-1.yaml'))).mode & 0o777).toBe(0o600);
});
