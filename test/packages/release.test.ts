import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import about from '../../package.json' with { type: 'json' };
import { login, startRegistry } from '../peers/platform/start-registry.ts';
import { patientEnvironment } from '../runner/hang-limit.ts';
import { expectWorking, openScratch, runAsUser } from './try-command.ts';

const opened = new AsyncDisposableStack();
const name = `rackwright-${about.version}`;
const archive = `${name}-linux-${process.arch}`;
let scratch: string;

/** Builds for this architecture only, which halves the time. */
const build = (folder: string) =>
  execa(process.execPath, ['packaging/release/package.ts', '--arch', process.arch, '--out', join(scratch, folder)]);

async function unpack(file: string, folder: string): Promise<string> {
  await mkdir(join(scratch, folder));
  await execa('tar', ['-xf', file, '-C', folder], { cwd: scratch });
  return join(scratch, folder);
}

/** Unpacks the root filesystem of an OCI archive, and returns a function that runs its entrypoint there. */
async function unpackImage(product: string) {
  const layout = await unpack(`release/${product}-${about.version}.oci.tar`, `${product}-layout`);
  interface Part {
    readonly digest: string;
  }
  const pathOf = ({ digest }: Part) => join(layout, 'blobs', ...digest.split(':'));
  const read = async <T>(path: string) => JSON.parse(await readFile(path, 'utf8')) as T;
  const top = await read<{ manifests: [Part] }>(join(layout, 'index.json'));
  const index = await read<{ manifests: [Part] }>(pathOf(top.manifests[0]));
  const manifest = await read<{ config: Part; layers: [Part] }>(pathOf(index.manifests[0]));
  const { config } = await read<{ config: { Entrypoint: string[] } }>(pathOf(manifest.config));
  const root = await unpack(pathOf(manifest.layers[0]), `${product}-root`);
  return (argument: string) =>
    execa('chroot', ['--userspec=65534:65534', root, ...config.Entrypoint, argument], { reject: false });
}

beforeAll(async () => {
  scratch = await openScratch(opened);
  await build('release');
  await unpack(`release/${archive}.tar.gz`, 'unpacked');
});
afterAll(() => opened.disposeAsync());

describe('npm run package', () => {
  const archived = () => join(scratch, 'unpacked', archive);

  it('writes checksums that verify, and the same bytes a second time', async () => {
    const { stdout } = await execa('sha256sum', ['--check', 'SHA256SUMS'], { cwd: join(scratch, 'release') });
    expect(stdout.split('\n')).toHaveLength(5);
    await build('again');
    const sums = (folder: string) => readFile(join(scratch, folder, 'SHA256SUMS'), 'utf8');
    expect(await sums('again')).toBe(await sums('release'));
  });

  it('builds an archive that works where it is unpacked', async () => {
    await expectWorking({
      command: join(archived(), 'bin/rackwright'),
      documents: join(archived(), 'share/doc/rackwright'),
    });
  });

  it('builds a .deb that dpkg installs, with units, man pages and completions', async () => {
    const root = join(scratch, 'debian');
    await mkdir(join(root, 'var/lib/dpkg'), { recursive: true });
    const deb = `release/rackwright_${about.version}_${process.arch === 'x64' ? 'amd64' : process.arch}.deb`;
    // The empty root has no libc package; the command uses the host's.
    await execa('dpkg', [`--root=${root}`, '--log=/dev/null', '--force-depends', '--install', deb], { cwd: scratch });
    const { stdout } = await execa('dpkg', [`--root=${root}`, '--listfiles', 'rackwright']);
    expect(stdout.split('\n')).toEqual(
      expect.arrayContaining([
        '/usr/lib/systemd/system/rackwright-agent@.service',
        '/usr/lib/rackwright/node-agent/index.json',
        '/usr/share/man/man1/rackwright-plan-install.1',
        '/usr/share/bash-completion/completions/rackwright',
      ]),
    );
    const installation = {
      command: join(root, 'usr/bin/rackwright'),
      documents: join(root, 'usr/share/doc/rackwright'),
    };
    await expectWorking(installation);
    expect(await runAsUser(installation, ['completion', 'bash'])).toContain('complete -o default');
  });

  it('builds an image whose entrypoint is Rackwright', async () => {
    const run = await unpackImage('rackwright');
    expect(await run('--version')).toMatchObject({ exitCode: 0, stdout: about.version });
  });

  it('builds an image whose entrypoint is the node agent', async () => {
    const run = await unpackImage('node-agent');
    expect(JSON.parse((await run('{}')).stdout)).toHaveProperty('failed');
  });

  it('includes the node agent image, which node-agent push copies to a registry once', async () => {
    const host = await startRegistry(opened);
    const example = await readFile('examples/three-nodes/rack.yaml', 'utf8');
    await writeFile(join(scratch, 'rack.yaml'), `${example}\nnodeAgent: ${host}/lab/node-agent:1\n`);
    const env = { RACKWRIGHT_REGISTRY_USER: login.user, RACKWRIGHT_REGISTRY_PASSWORD: login.password };
    const push = (...more: readonly string[]) =>
      execa(join(archived(), 'bin/rackwright'), ['node-agent', 'push', '--insecure', ...more], {
        cwd: scratch,
        env: { ...env, ...patientEnvironment },
        reject: false,
      });
    expect(await push()).toMatchObject({ exitCode: 0, stdout: expect.stringMatching(/: pushed\.$/) as string });
    expect(await push()).toMatchObject({ exitCode: 0, stdout: expect.stringMatching(/: unchanged\.$/) as string });
    const other = await unpack(`release/${name}.oci.tar`, 'other-image');
    expect(await push('--image', other)).toMatchObject({ exitCode: 3 });
    expect(await push('--image', 'nowhere')).toMatchObject({ exitCode: 4 });
  });
});
