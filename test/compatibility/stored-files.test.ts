import { execFileSync } from 'node:child_process';
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { parseUpgradePlan } from '../../agent/index.ts';
import { nodeWorld } from '../../bin/node-world.ts';
import { runCli } from '../../bin/run-cli.ts';
import { loadRack } from '../../bin/session/rack/load-rack.ts';
import type { World } from '../../bin/session/world.ts';
import { parsePlanFile } from '../../installer/index.ts';
import { isSameRackFile } from '../../installer/plan-file/rack-file-reference.ts';
import { digestPlan } from '../../rack/run/view-plan.ts';
import { CliWorld } from '../fakes/cli-world.ts';

const state = 'state/rackwright/demo';
let folder: string;
afterEach(() => rm(folder, { recursive: true, force: true }));

/** Unpacks what a build stored, and runs commands on it with real files and no network. */
async function unpack(build: string) {
  folder = await mkdtemp(join(tmpdir(), 'rackwright-stored-'));
  execFileSync('tar', ['--no-same-owner', '-xf', `test/compatibility/stored/${build}.tar.gz`, '-C', folder]);
  const env = { HOME: folder, XDG_STATE_HOME: join(folder, 'state'), XDG_CONFIG_HOME: join(folder, 'config') };
  const real = {
    env,
    workingDirectory: folder,
    files: nodeWorld.files,
    largeFiles: nodeWorld.largeFiles,
    lock: (directory: string) => nodeWorld.lock(directory),
    writerOf: (directory: string) => nodeWorld.writerOf(directory),
    foldersIn: (directory: string) => nodeWorld.foldersIn(directory),
  };
  const read = (name: string) => readFile(join(folder, name), 'utf8');
  return {
    read,
    edit: async (name: string, from: string, to: string) =>
      writeFile(join(folder, name), (await read(name)).replace(from, to)),
    specOf: async (name: string) => (await loadRack(name, {}, real)).rackFile.spec,
    run: async (...argv: readonly string[]) => {
      const world = new CliWorld();
      const exitCode = await runCli(argv, Object.assign(world, real) as World);
      return { exitCode, ...world.said };
    },
  };
}

describe.each(['a053874', 'a260d8d'])('files stored by %s', (build) => {
  it('the journal verifies', async () => {
    const { run } = await unpack(build);
    expect(await run('journal', 'verify')).toMatchObject({ exitCode: 0 });
    expect((await run('journal', 'show', '-o', 'json')).out).toContain('plan.approved');
  });

  it('the inventory has both machines', async () => {
    const { out } = await (await unpack(build)).run('get', 'machines', '--cached', '-o', 'json');
    expect(out).toContain('3c:ec:ef:77:01:11');
    expect(JSON.parse(out)).toMatchObject({ items: [{ name: 'cp-1' }, { name: 'node-1' }] });
  });

  it('the secrets decrypt', async () => {
    const { run, read } = await unpack(build);
    expect(await run('secrets', 'export', 'secrets.yaml')).toMatchObject({ exitCode: 0 });
    expect(await read('secrets.yaml')).toContain('bootstraptoken:');
  });

  it('the install plan matches its rack file in another folder, until a patch changes', async () => {
    const { read, edit, specOf } = await unpack(build);
    const { rackFile, kind } = await parsePlanFile('plan', await read('install.plan.json'));
    const isSame = async () =>
      isSameRackFile(
        rackFile,
        { kind, path: join(folder, 'rack.yaml'), spec: await specOf('rack.yaml') },
        nodeWorld.files,
      );
    expect(await isSame()).toBe(true);
    await edit('sysctls.yaml', '10', '20');
    expect(await isSame()).toBe(false);
  });

  it('the install plan has the digest that this release computes for its disks', async () => {
    const { read, specOf } = await unpack(build);
    const { plan, facts } = await parsePlanFile('plan', await read('install.plan.json'));
    expect(await digestPlan(await specOf('rack.yaml'), plan.machines, (name) => facts[name]?.['disk'])).toBe(
      plan.digest,
    );
  });
});

describe('files stored by 0.1.0', () => {
  it('the upgrade plan matches its rack file and no other', async () => {
    const { read, specOf } = await unpack('a260d8d');
    const plan = await parseUpgradePlan('plan', await read('upgrade.plan.json'));
    if (plan === undefined) throw new Error('not an upgrade plan');
    const isSame = async (name: string) =>
      isSameRackFile(
        plan.rackFile,
        { kind: plan.kind, path: join(folder, name), spec: await specOf(name) },
        nodeWorld.files,
      );
    expect([await isSame('upgrade.yaml'), await isSame('rack.yaml')]).toEqual([true, false]);
  });

  it('the backup decrypts and verifies', async () => {
    const { out, exitCode } = await (await unpack('a260d8d')).run('backup', 'list', '-o', 'json');
    expect(exitCode).toBe(0);
    expect(out).toMatch(/demo-etcd-\w+\.db\.age/);
  });
});

describe('files in a newer format', () => {
  it.each(['install.plan.json', 'upgrade.plan.json'])('%s is refused', async (name) => {
    const { run, edit } = await unpack('a260d8d');
    await edit(name, 'rackwright.dev/v1alpha1', 'rackwright.dev/v2');
    const { exitCode, out } = await run('apply', name, '-o', 'json');
    expect(exitCode).toBe(4);
    expect(out).toContain('installer/plan-version-unknown');
  });

  it.each(['up --yes', 'journal show', 'kubeconfig'])('a state directory is refused untouched by %s', async (line) => {
    const { run, read } = await unpack('a260d8d');
    await writeFile(join(folder, state, 'format'), '2\n');
    const contents = async () => {
      const entries = await readdir(join(folder, state), { withFileTypes: true });
      return Promise.all(entries.filter((one) => one.isFile()).map(({ name }) => read(join(state, name))));
    };
    const before = await contents();
    const { exitCode, out, err } = await run(...line.split(' '));
    expect(exitCode).toBe(4);
    expect(out + err).toContain('bin/state-format-unknown');
    expect(await contents()).toEqual(before);
  });
});
