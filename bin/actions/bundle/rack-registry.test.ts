import { generateKeyPairSync } from 'node:crypto';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { Content } from '../../../core/oci-content.ts';
import type { HttpRequest, HttpResponse, OpenHttp } from '../../../core/ports.ts';
import { mergeEntries } from '../../../installer/bundle/content.ts';
import { signCatalog } from '../../../installer/bundle/rack-registry/catalog.ts';
import { Replica } from '../../../installer/bundle/rack-registry/replica.ts';
import { updateRegistries } from '../../../installer/bundle/rack-registry/update-registries.ts';
import { serveBundle } from '../../../installer/bundle/serve/serve-bundle.ts';
import { memoryContent } from '../../../installer/bundle/testing/memory-content.ts';
import { parseRackFile } from '../../../rack/file/parse-rack-file.ts';
import { registryKeyOf, registryPublicKeyOf } from '../../../talos/index.ts';
import { fakeSecrets } from '../../../talos/testing/fake-secrets.ts';
import { rackText } from '../../../test/catalog/rack-text.ts';
import { nodeLargeFiles } from '../../adapters/files/large-files.ts';
import { nodeFiles } from '../../adapters/files/node-files.ts';

const { signal } = new AbortController();
const [laptop, ...addresses] = ['10.0.0.2', '10.0.0.11', '10.0.0.12', '10.0.0.13'] as const;
const machines = addresses.map((address, at) => ({
  name: `cp-${at + 1}`,
  role: 'controlplane',
  mac: `52:54:00:00:00:0${at + 1}`,
  address,
  disk: { serial: 'S' },
}));
const { spec } = parseRackFile('rack.yaml', rackText({ machines, airGap: { address: laptop } }));
const first = memoryContent({ 'lab.example/a:1': 'one', 'lab.example/b:1': 'two' });

/** Three control planes and the operator's computer, on real directories and a network in memory. */
async function site() {
  const root = mkdtempSync(join(tmpdir(), 'rackwright-replicas-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const hosts = new Map<string, (request: HttpRequest) => HttpResponse | Promise<HttpResponse>>();
  const openHttp: OpenHttp = async ({ method, url, headers = {} }) => {
    const { hostname, pathname: path } = new URL(url);
    const answer = hosts.get(hostname);
    if (answer === undefined) throw new Error('no route to host');
    const { status, body = new Uint8Array() } = await answer({ method, path, headers, remoteAddress: '' });
    return { status, headers: {}, body: body instanceof Uint8Array ? ReadableStream.from([body]) : body };
  };
  const [replicas, disk] = [new Map<string, Replica>(), { freeBytes: 2 ** 40 }];
  const start = async (address: string) => {
    const peers = [...addresses, laptop].filter((one) => one !== address).map((one) => `http://${one}:5050`);
    const options = {
      directory: join(root, address),
      signer: registryPublicKeyOf(fakeSecrets),
      peers,
      log: () => undefined,
    };
    const replica = new Replica(options, {
      files: nodeFiles,
      largeFiles: nodeLargeFiles,
      openHttp,
      host: { freeBytes: async () => disk.freeBytes },
    });
    await replica.open();
    replicas.set(address, replica);
    hosts.set(address, (request) => replica.answer(request));
  };
  for (const address of addresses) await start(address);
  const sync = async () => {
    for (const replica of replicas.values()) await replica.sync(signal);
  };
  const serve = (content: Content) =>
    serveBundle(
      content,
      { address: laptop, port: 5050 },
      {
        async serveHttp(local, answer) {
          hosts.set(laptop, answer);
          return { local, close: async () => void hosts.delete(laptop) };
        },
      },
    );
  /** The step that loads this content, as two functions. */
  const loading = async (
    content: Content,
    change = (held: Content['entries']) => mergeEntries(held, content.entries),
  ) => {
    const server = await serve(content);
    const deps = {
      spec,
      secrets: { path: '', read: async () => fakeSecrets },
      openHttp,
      clock: { now: () => new Date(1000) },
    };
    const step = updateRegistries({ id: 'load', title: '', after: [], server, change }, deps);
    const check = () => step.check({ uncertain: false, confirmed: false }, signal);
    const publish = async () => {
      const verdict = await check();
      if (verdict.kind === 'todo') await step.apply?.(verdict.found, signal);
    };
    return { server, check, publish };
  };
  const load = async (...args: Parameters<typeof loading>) => {
    const { server, check, publish } = await loading(...args);
    await publish();
    expect(await check()).toMatchObject({ kind: 'blocked' });
    await sync();
    expect(await check()).toEqual({ kind: 'done' });
    await server.close();
  };
  const statusOf = async (address: string, path: string) =>
    (await openHttp({ method: 'HEAD', url: `http://${address}:5050/v2/${path}` }, signal)).status;
  return {
    hosts,
    disk,
    start,
    sync,
    serve,
    loading,
    load,
    statusOf,
    blobs: (address: string) => join(root, address, 'sha256'),
    root,
  };
}

describe('the registry on the control planes', () => {
  it('serves after a restart with no peer, and refills a wiped control plane from the others', async () => {
    const { load, start, sync, statusOf, root } = await site();
    await load(first);
    await start('10.0.0.11');
    expect(await statusOf('10.0.0.11', 'a/manifests/1')).toBe(200);
    rmSync(join(root, '10.0.0.12'), { recursive: true });
    await start('10.0.0.12');
    expect(await statusOf('10.0.0.12', 'a/manifests/1')).toBe(503);
    await sync();
    expect([await statusOf('10.0.0.12', 'a/manifests/1'), await statusOf('10.0.0.12', 'c/manifests/1')]).toEqual([
      200, 404,
    ]);
  });

  it('replaces a blob that was damaged on disk', async () => {
    const { load, start, sync, blobs } = await site();
    await load(first);
    const path = join(blobs('10.0.0.11'), first.entries[0]?.blobs[1]?.digest.slice(7) ?? '');
    writeFileSync(path, 'eno');
    await start('10.0.0.11');
    await sync();
    expect(await nodeFiles.readText(path)).toBe('one');
  });

  it('keeps the digest of a tag that moves, and deletes the blobs of pruned entries', async () => {
    const { load, statusOf, blobs } = await site();
    await load(first);
    await load(memoryContent({ 'lab.example/a:1': 'three' }));
    expect(await statusOf('10.0.0.13', `a/manifests/${first.entries[0]?.root.digest}`)).toBe(200);
    await load(memoryContent({}), (held) => held.filter(({ name }) => name === 'lab.example/b:1'));
    expect(readdirSync(blobs('10.0.0.13'))).toHaveLength(2);
  });

  it('ignores a catalog that another key has signed, and an older one', async () => {
    const { load, serve, sync, statusOf } = await site();
    await load(first);
    const other = memoryContent({ 'lab.example/c:1': 'other' });
    const server = await serve(other);
    const older = signCatalog({ generation: 1, entries: other.entries }, registryKeyOf(fakeSecrets));
    for (const catalog of [
      signCatalog({ generation: 9e9, entries: other.entries }, generateKeyPairSync('ed25519').privateKey),
      { ...older, generation: 9e9 },
    ]) {
      server.publish(catalog);
      await sync();
      expect([await statusOf('10.0.0.11', 'a/manifests/1'), await statusOf('10.0.0.11', 'c/manifests/1')]).toEqual([
        200, 404,
      ]);
    }
  });

  it('gets no new catalog while a control plane is unreachable', async () => {
    const { loading, hosts } = await site();
    hosts.delete('10.0.0.13');
    expect(await (await loading(first)).check()).toMatchObject({
      kind: 'blocked',
      reason: expect.stringContaining('cp-3') as string,
    });
  });

  it('refuses content that would fill the disk, and content whose base is missing', async () => {
    const { loading, disk, sync } = await site();
    await expect((await loading({ ...first, has: () => false })).check()).rejects.toMatchObject({
      code: 'installer/bundle-base-missing',
    });
    disk.freeBytes = 2 ** 30;
    const { publish, check } = await loading(first);
    await publish();
    await sync();
    await expect(check()).rejects.toMatchObject({ code: 'installer/rack-registry-full' });
  });
});
