import { readFileSync } from 'node:fs';
import { beforeEach, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { parseTalosconfig, renderSecretsFile, talosRoles } from '../../../talos/index.ts';
import { smallSecrets } from '../../../talos/testing/small-secrets.ts';
import { CliWorld } from '../../../test/fakes/cli-world.ts';
import { mentioning } from '../../../test/fakes/mentions.ts';
import { runCli } from '../../run-cli.ts';

const rackFile = readFileSync('examples/three-nodes/rack.yaml', 'utf8');
const rack = (parse(rackFile) as { name: string }).name;

describe('offline credential commands', () => {
  let world: CliWorld;
  let files: CliWorld['files'];

  const run = async (...argv: string[]) => {
    Object.assign(world.said, { out: '', err: '' });
    const exitCode = await runCli(argv, world);
    return { exitCode, said: world.said.out + world.said.err };
  };

  beforeEach(async () => {
    world = new CliWorld();
    ({ files } = world);
    const { clock } = world;
    await files.writeAtomically('/work/rack.yaml', rackFile, 0o644);
    const secrets = renderSecretsFile(await smallSecrets(clock));
    await files.writeAtomically('/work/secrets.yaml', secrets, 0o600);
  });

  it('import cluster secrets encrypted, and export them unchanged', async () => {
    expect(await run('secrets', 'import', 'rack.yaml', 'secrets.yaml')).toMatchObject({ exitCode: 0 });
    const encryptedPath = [...files.contents.keys()].find((path) => path.endsWith('secrets.age'));
    expect(await files.readText(encryptedPath ?? '')).toContain('BEGIN AGE ENCRYPTED FILE');
    expect(await run('secrets', 'export', 'rack.yaml', 'again.yaml')).toMatchObject({ exitCode: 0 });
    expect(await files.readText('/work/again.yaml')).toBe(await files.readText('/work/secrets.yaml'));
    expect(files.contents.get('/work/again.yaml')?.mode).toBe(0o600);
  });

  it('never replace secrets or overwrite a file', async () => {
    await run('secrets', 'import', 'rack.yaml', 'secrets.yaml');
    const second = await run('secrets', 'import', 'rack.yaml', 'secrets.yaml');
    expect(second).toMatchObject({ exitCode: 3, said: expect.stringContaining('installer/secrets-there') as string });
    const over = await run('secrets', 'export', 'rack.yaml', 'secrets.yaml');
    expect(over).toMatchObject({ exitCode: 4, said: expect.stringContaining('installer/file-there') as string });
  });

  it('issue no certificate with an unsynchronized clock unless overridden', async () => {
    await run('secrets', 'import', 'rack.yaml', 'secrets.yaml');
    world.host.isClockSynchronized = async () => false;
    for (const what of ['talosconfig', 'kubeconfig']) {
      const refused = await run(what, 'rack.yaml');
      expect(refused).toMatchObject({ exitCode: 3, said: expect.stringContaining('own-clock-unset') as string });
      expect([...files.contents.keys()].filter((path) => path.endsWith(what))).toEqual([]);
      expect(await run(what, 'rack.yaml', '--despite-clock')).toMatchObject({ exitCode: 0 });
    }
  });

  it('keep existing credentials when the clock is earlier than the creation of the cluster', async () => {
    await run('secrets', 'import', 'rack.yaml', 'secrets.yaml');
    const { clock } = world;
    for (const what of ['talosconfig', 'kubeconfig']) {
      await run(what, 'rack.yaml');
      const path = `/work/${rack}.${what}`;
      const good = await files.readText(path);
      const now = clock.now.bind(clock);
      clock.now = () => new Date(now().getTime() - 3 * 365 * 86_400_000);
      const refused = await run(what, 'rack.yaml', '--despite-clock');
      clock.now = now;
      expect(refused).toMatchObject({
        exitCode: 3,
        said: mentioning('2026-01-01T00:00:00.000Z', 2023, 'talos/authority-not-begun'),
      });
      expect(await files.readText(path)).toBe(good);
    }
  });

  it('report what is missing', async () => {
    expect((await run('talosconfig', 'rack.yaml')).said).toContain('installer/no-secrets');
    expect(await run('secrets', 'import', 'rack.yaml', 'absent.yaml')).toMatchObject({ exitCode: 4 });
    expect(await run('certs', 'rack.yaml')).toMatchObject({ exitCode: 4 });
    expect(await run('certs', 'absent.yaml')).toMatchObject({ exitCode: 4 });
    expect(await run('talosconfig', 'rack.yaml', '--role', 'os:god')).toMatchObject({ exitCode: 4 });
  });

  it.each(talosRoles)('issue a client certificate with the role %s and keep existing contexts', async (role) => {
    await run('secrets', 'import', 'rack.yaml', 'secrets.yaml');
    await files.writeAtomically(
      '/work/mine',
      'context: other\ncontexts:\n    other:\n        endpoints: [10.9.9.9]\n',
      0o600,
    );
    expect(await run('talosconfig', 'rack.yaml', '--file', 'mine', '--role', role)).toMatchObject({ exitCode: 0 });
    const { context, contexts } = parseTalosconfig((await files.readText('/work/mine')) ?? '');
    expect([context, contexts.map(({ name }) => name)]).toEqual([rack, ['other', rack]]);
  });

  it('write a kubeconfig, but never over that of another cluster', async () => {
    await run('secrets', 'import', 'rack.yaml', 'secrets.yaml');
    const path = `/work/${rack}.kubeconfig`;
    expect(await run('kubeconfig', 'rack.yaml', '--days', '7')).toMatchObject({ exitCode: 0 });
    expect(files.contents.get(path)?.mode).toBe(0o600);
    expect(await run('kubeconfig', 'rack.yaml')).toMatchObject({ exitCode: 0 });
    await files.writeAtomically(path, 'apiVersion: v1\nkind: Config\n', 0o600);
    expect(await run('kubeconfig', 'rack.yaml')).toMatchObject({ exitCode: 1 });
    expect(await files.readText(path)).toBe('apiVersion: v1\nkind: Config\n');
  });

  it.each([
    [
      'kubeconfig',
      '/home/.kube/config',
      'apiVersion: v1\nkind: Config\nclusters:\n- name: other\n  cluster: { server: https://other }\n',
    ],
    ['talosconfig', '/home/.talos/config', 'context: other\ncontexts:\n    other:\n        endpoints: [10.9.9.9]\n'],
  ])('merge a new %s into the existing user config with --merge', async (what, path, before) => {
    await run('secrets', 'import', 'rack.yaml', 'secrets.yaml');
    await files.writeAtomically(path, before, 0o600);
    const { exitCode, said } = await run(what, 'rack.yaml', '--merge');
    expect([exitCode, said]).toEqual([0, mentioning(path, rack)]);
    const after = parse((await files.readText(path)) ?? '') as Record<string, unknown>;
    const names = JSON.stringify(after['clusters'] ?? after['contexts']);
    expect([names.includes('other'), names.includes(rack)]).toEqual([true, true]);
    expect([after['current-context'] ?? after['context']]).toEqual([expect.stringContaining(rack)]);
    expect([...files.contents.keys()].filter((one) => one.startsWith('/work/') && one.endsWith(what))).toEqual([]);
  });

  it('list every certificate with its remaining days, and signal expiry through the exit code', async () => {
    await run('secrets', 'import', 'rack.yaml', 'secrets.yaml');
    await run('talosconfig', 'rack.yaml');
    expect(await run('certs', 'rack.yaml')).toMatchObject({ exitCode: 0 });
    await run('kubeconfig', 'rack.yaml', '--days', '7');
    const table = await run('certs', 'rack.yaml');
    expect(table.exitCode).toBe(2);
    expect(table.said.split('\n')[1]).toMatch(/^kubeconfig.* 2026-01-08 +7 +ends-soon$/);
    const list = JSON.parse((await run('certs', 'rack.yaml', '-o', 'json')).said) as { items: { verdict: string }[] };
    expect(list.items.map(({ verdict }) => verdict).filter((verdict) => verdict !== 'good')).toEqual(['ends-soon']);
    expect(list.items).toHaveLength(8);
  });
});
