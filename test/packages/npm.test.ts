import { existsSync } from 'node:fs';
import { cp, mkdir, readdir, writeFile } from 'node:fs/promises';
import { delimiter, dirname, join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { expectWorking, type Installation, openScratch, runAsUser } from './try-command.ts';

const opened = new AsyncDisposableStack();
let scratch: string;
let tarball: string;
const nodeFolders = { 20: '', 24: '' };

/** Runs npm on the given Node, without the settings and programs that `npm test` puts into the environment. */
function npm(node: keyof typeof nodeFolders, cwd: string, args: readonly string[]) {
  const own = /^npm_(package_|lifecycle_|config_(local_prefix|global_prefix|prefix)$)/;
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !own.test(name)));
  const system = (process.env['PATH'] ?? '').split(delimiter).filter((one) => !one.endsWith('node_modules/.bin'));
  const PATH = [nodeFolders[node], ...system].join(delimiter);
  return execa('npm', [...args, '--prefer-offline', '--no-audit'], { cwd, env: { ...env, PATH }, extendEnv: false });
}

beforeAll(async () => {
  scratch = await openScratch(opened);
  nodeFolders[24] = join(scratch, 'node24');
  await cp(process.execPath, join(nodeFolders[24], 'node'));
  await npm(24, scratch, ['install', '--prefix', 'node20', `node-linux-${process.arch}@20.20.2`]);
  nodeFolders[20] = join(scratch, 'node20/node_modules/.bin');

  // A fresh clone of the working tree, uncommitted changes included.
  const clone = join(scratch, 'clone');
  const { stdout } = await execa('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard']);
  for (const path of stdout.split('\0').filter((one) => one !== '' && existsSync(one)))
    await cp(path, join(clone, path));
  const identity = ['-c', 'user.name=Test', '-c', 'user.email=test@example.com'];
  for (const args of [['init'], ['add', '.'], [...identity, 'commit', '-m', 'Test']])
    await execa('git', args, { cwd: clone });
  tarball = join(clone, (await npm(20, clone, ['pack', '--silent'])).stdout);
});
afterAll(() => opened.disposeAsync());

async function install(source: string, scope: 'local' | 'global', node: 20 | 24): Promise<Installation> {
  const prefix = join(scratch, `${source === tarball ? 'tarball' : 'git'}-${scope}`);
  await mkdir(prefix);
  if (scope === 'local') await writeFile(join(prefix, 'package.json'), '{}');
  await npm(node, prefix, ['install', source, ...(scope === 'global' ? ['-g', '--prefix', prefix] : [])]);
  const [command, documents] =
    scope === 'global'
      ? [join(prefix, 'bin/rackwright'), join(prefix, 'lib/node_modules/rackwright')]
      : [join(prefix, 'node_modules/.bin/rackwright'), join(prefix, 'node_modules/rackwright')];
  return { command, documents, nodeFolder: nodeFolders[node] };
}

describe('the npm tarball of a fresh clone', () => {
  it('holds the program, examples, schema and manual, and no tests or source maps', async () => {
    const paths = (await execa('tar', ['-tf', tarball])).stdout.split('\n');
    const wanted = [
      'dist/lib/rackwright.js',
      'dist/schema/rack.schema.json',
      'docs/cli.md',
      'examples/three-nodes/rack.yaml',
    ];
    expect(paths).toEqual(expect.arrayContaining(wanted.map((path) => `package/${path}`)));
    expect(paths.filter((path) => /\.test\.|\.map$|\.ts$|^package\/test\//.test(path))).toEqual([]);
  });

  it('works when installed globally on Node 20', async () => {
    await expectWorking(await install(tarball, 'global', 20));
  });

  it('works when installed locally on Node 24, and brings only Node and koffi', async () => {
    const installation = await install(tarball, 'local', 24);
    await expectWorking(installation, 'recover');
    const installed = (await readdir(dirname(installation.documents))).filter((name) => !name.startsWith('.'));
    expect(installed).toEqual(['@koromix', 'koffi', `node-linux-${process.arch}`, 'rackwright']);
  });
});

describe('a git URL', () => {
  const url = () => `git+file://${scratch}/clone`;

  it('works when installed globally on Node 20', async () => {
    await expectWorking(await install(url(), 'global', 20), 'upgrade');
  });

  it('gives a command when installed locally on Node 24', async () => {
    expect(await runAsUser(await install(url(), 'local', 24), ['complete', '--', 'dem'])).toMatch(/^demo\b/);
  });
});
