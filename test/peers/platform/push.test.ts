import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { nodeLargeFiles } from '../../../bin/adapters/files/large-files.ts';
import { listDirectories } from '../../../bin/adapters/files/list-directories.ts';
import { nodeFiles } from '../../../bin/adapters/files/node-files.ts';
import { nodeNetwork } from '../../../bin/adapters/host/node-network.ts';
import { openHttp } from '../../../bin/adapters/sockets/http/open-http.ts';
import { fetchHttp } from '../../../bin/adapters/sockets/http/request-http.ts';
import { runCli } from '../../../bin/run-cli.ts';
import type { HttpRequest } from '../../../core/ports.ts';
import { SecretText } from '../../../core/values/secret-text.ts';
import { probeImage } from '../../../installer/preflight/probes/probe-image.ts';
import { rackText } from '../../catalog/rack-text.ts';
import { CliWorld } from '../../fakes/cli-world.ts';
import { mentions } from '../../fakes/mentions.ts';
import { login, startRegistry } from './start-registry.ts';

const opened = new AsyncDisposableStack();
const authorization = `Basic ${btoa(`${login.user}:${login.password}`)}`;
let registry: string;
beforeAll(async () => {
  registry = await startRegistry(opened);
});
afterAll(() => opened.disposeAsync());

/** Sets up an operator whose rack file uses this repository, with these files in `fleet`. */
function operator(
  repository: string,
  own: Record<string, string> = {},
  { host = registry, password = login.password, isInDockerConfig = false } = {},
) {
  const folder = mkdtempSync(join(tmpdir(), 'rackwright-push-'));
  opened.defer(() => rmSync(folder, { recursive: true }));
  const source = {
    kind: 'OCIRepository',
    url: `oci://${host}/${repository}`,
    tag: 'main',
    path: './lab/',
    insecure: true,
  };
  writeFileSync(join(folder, 'rack.yaml'), rackText({ flux: { manifest: 'install.yaml', source } }));
  for (const [path, text] of Object.entries(own)) {
    mkdirSync(dirname(join(folder, 'fleet', path)), { recursive: true });
    writeFileSync(join(folder, 'fleet', path), text);
  }
  const auths = { [host]: { auth: btoa(`${login.user}:${password}`) } };
  if (isInDockerConfig) writeFileSync(join(folder, 'config.json'), JSON.stringify({ auths }));
  const env = isInDockerConfig
    ? { HOME: folder, DOCKER_CONFIG: folder }
    : { HOME: folder, RACKWRIGHT_REGISTRY_USER: login.user, RACKWRIGHT_REGISTRY_PASSWORD: password };
  const headers = { authorization, accept: 'application/vnd.oci.image.manifest.v1+json' };
  const get = (path: string) => fetch(`http://${host}/v2/${repository}/${path}`, { headers });
  return {
    push: async (...flags: string[]) => {
      const real = {
        files: nodeFiles,
        largeFiles: nodeLargeFiles,
        foldersIn: listDirectories,
        openHttp,
        env,
        workingDirectory: folder,
      };
      const world = new CliWorld();
      Object.assign(world, real);
      return `${await runCli(['platform', 'push', ...flags], world)} ${world.said.out}${world.said.err}`;
    },
    tags: async () => ((await (await get('tags/list')).json()) as { tags: string[] }).tags,
    /** The contents of the tag, as tar reads them. */
    pushed: async () => {
      const { layers } = (await (await get('manifests/main')).json()) as { layers?: [{ digest: string }] };
      if (layers === undefined) return [];
      const input = await (await get(`blobs/${layers[0].digest}`)).bytes();
      return execFileSync('tar', ['-tz'], { input }).toString().trim().split('\n');
    },
  };
}

describe('rackwright platform push, to a real registry', () => {
  it("pushes the platform and the operator's files, and nothing on a second run", async () => {
    const long = `tenants/${'a'.repeat(60)}/${'b'.repeat(60)}/objects.yaml`;
    const { push, pushed, tags } = operator('racks/lab', {
      [long]: 'a',
      '.git/config': 'b',
      'platform/old/objects.yaml': 'c',
    });
    expect(await push('--from', 'fleet')).toMatch(/^0 oci:.*main@sha256:\w{64}: \d+ files, pushed/);
    expect(await pushed()).toEqual(expect.arrayContaining(['lab/platform/layers.yaml', `lab/${long}`]));
    expect((await pushed()).filter((path) => /git|old/.test(path))).toEqual([]);
    expect(await push('--from', 'fleet')).toMatch(/^0 .* unchanged/);
    expect(await tags()).toContainEqual(expect.stringMatching(/^1\.0\.0-balancer-/));
  });

  it("takes its login from Docker's config, and the image check finds the result through a mirror with a login", async () => {
    expect(await operator('racks/docker', {}, { isInDockerConfig: true }).push()).toMatch(/^0 /);
    const mirrors = { 'example.test': { endpoints: [`http://${registry}/v2`], fallback: false } };
    const hosts = { [registry]: { username: login.user, loaded: { password: new SecretText(login.password) } } };
    const { signal } = new AbortController();
    expect(await probeImage('example.test/racks/docker:main', { mirrors, hosts }, fetchHttp, signal)).toMatchObject({
      kind: 'present',
    });
  });

  it('removes no files unless requested', async () => {
    const { push, pushed } = operator('forgotten', { 'shop.yaml': 'a' });
    await push('--from', 'fleet');
    expect(await push()).toMatch(/^3 [^]*lab\/shop\.yaml/);
    expect(await pushed()).toContain('lab/shop.yaml');
    expect(await push('--prune')).toMatch(/^0 /);
    expect(await pushed()).not.toContain('lab/shop.yaml');
  });

  it.each([
    ['that does not exist', {}, mentions('fleet', 'bin/folder-unfit')],
    ['that contains cluster credentials', { 'lab.talosconfig': 'a' }, mentions('lab.talosconfig', 'bin/folder-unfit')],
    [
      'in which Flux would not find the platform',
      { 'kustomization.yaml': 'resources:\n- apps\n' },
      mentions('- platform', 'bin/folder-unfit'),
    ],
  ])('rejects a folder %s', async (_, own, message) => {
    const { push, pushed } = operator('unfit', own);
    expect(await push('--from', 'fleet', '--prune')).toMatch(message);
    expect(await pushed()).toEqual([]);
  });

  it('reports a rejected password without printing it', async () => {
    const output = await operator('closed', {}, { password: 'wrong horse' }).push();
    expect(output).toMatch(/^1 [^]*401 authentication required[^]*RACKWRIGHT_REGISTRY_USER/);
    expect(output).not.toContain('horse');
  });

  it('exchanges its login for a token if the registry requires one', async () => {
    const requests: HttpRequest[] = [];
    const giver = await nodeNetwork.serveHttp({ address: '127.0.0.1', port: 0 }, async (request) => {
      requests.push(request);
      return { status: 200, headers: {}, body: Buffer.from('{"token":"t"}') };
    });
    opened.defer(() => giver.close());
    const host = await startRegistry(opened, { from: `http://127.0.0.1:${giver.local.port}/token` });
    expect(await operator('fleet', {}, { host }).push()).toMatch(/^0 .* pushed/);
    expect(requests.slice(0, 1)).toMatchObject([
      { path: '/token?service=lab&scope=repository%3Afleet%3Apull', headers: { authorization } },
    ]);
  });
});
