import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { gunzipSync, gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { scanTar } from '../../../installer/bundle/archive/scan-tar.ts';
import { blobsOf } from '../../../installer/bundle/content.ts';
import { tarOf } from '../../../pxe/index.ts';
import { digestOf } from '../../../test/fakes/fake-upstream.ts';
import { operator } from './operator.fixture.ts';

describe('bundle create', () => {
  it('keeps indexes byte for byte, stores each blob once, pins the digests and is reproducible', async () => {
    const { create, open, lock, upstream, at, calls } = await operator();
    expect(await create('a.bundle')).toMatchObject({ exitCode: 0 });
    const [bundle, index] = [await open('a.bundle'), await upstream.resolve('etcd', 'v3.6.12')];
    expect(bundle.entries).toContainEqual(
      expect.objectContaining({ name: 'registry.k8s.io/etcd:v3.6.12', root: index, lacks: ['arm64'] }),
    );
    expect(lock().digests['registry.k8s.io/etcd:v3.6.12']).toBe(index.digest);
    const bytes = readFileSync(at('a.bundle'));
    expect(bytes.toString('latin1').match(/blobs\/sha256\//g)).toHaveLength(blobsOf(bundle.entries).length);
    const requested = calls.flatMap(({ url }) => /blobs\/(.*)/.exec(url)?.[1] ?? []);
    expect(requested).toEqual([...new Set(requested)]);

    // The tags move, but the pins hold, and the cache has everything.
    upstream.build = 2;
    calls.length = 0;
    await create('b.bundle');
    expect(calls).toEqual([]);
    expect(digestOf(readFileSync(at('b.bundle')))).toBe(digestOf(bytes));
  });

  it('continues a broken download where it stopped, also in a later run', async () => {
    const { create, upstream, faults, calls, at } = await operator();
    const own = JSON.parse(String(upstream.blobs.get((await upstream.resolve('pause', '3.10.1')).digest)?.bytes)) as {
      manifests: [{ digest: string }];
    };
    const { config } = JSON.parse(String(upstream.blobs.get(own.manifests[0].digest)?.bytes)) as {
      config: { digest: string };
    };
    faults.alter = ({ url, headers }, bytes) =>
      url.endsWith(config.digest) ? bytes.subarray(0, headers?.['range'] ? 0 : 20) : bytes;
    expect(await create('a.bundle')).toMatchObject({
      exitCode: 1,
      err: expect.stringContaining('registry.k8s.io/pause:3.10.1') as string,
    });
    expect(existsSync(at('a.bundle'))).toBe(false);
    faults.alter = (_, bytes) => bytes;
    calls.length = 0;
    expect(await create('a.bundle')).toMatchObject({ exitCode: 0 });
    expect(calls.filter(({ url }) => url.includes('/blobs/')).map(({ headers }) => headers?.['range'])).toEqual([
      'bytes=20-',
    ]);
  });

  it.each(['blobs', 'manifests/sha256'])('refuses %s that do not match their digest', async (path) => {
    const { create, faults, at } = await operator();
    faults.alter = ({ url }, bytes) =>
      url.includes(`/etcd/${path}`) ? bytes.map((byte, index) => (index === 9 ? byte ^ 1 : byte)) : bytes;
    expect(await create('a.bundle')).toMatchObject({
      exitCode: 1,
      err: expect.stringContaining('installer/bundle-download-failed') as string,
    });
    expect(existsSync(at('a.bundle'))).toBe(false);
  });

  it('with --since has only the new layers, and all manifests', async () => {
    const { create, open, setRack, run } = await operator();
    await create('a.bundle');
    setRack({ kubernetes: { version: 'v1.34.2' } });
    await create('b.bundle', '--since', 'a.bundle');
    const next = await open('b.bundle');
    const held = (name: string) =>
      next.entries.find((one) => one.name === name)?.blobs.map(({ digest }) => next.has(digest));
    // The index, the manifest, the config, the shared layer and its own.
    expect(held('ghcr.io/siderolabs/kubelet:v1.34.2')).toEqual([true, true, true, false, true]);
    expect(held('registry.k8s.io/etcd:v3.6.12')).toEqual([true, true, false, false, false]);
    expect(await run('verify', 'b.bundle')).toMatchObject({ exitCode: 0 });
  });

  it('reads the images of an unknown release from its source, and records them', async () => {
    const { create, web, lock, open } = await operator({ talos: { version: 'v1.13.99' } });
    const constants = {
      EtcdImage: 'registry.k8s.io/etcd',
      DefaultEtcdVersion: 'v3.6.99',
      CoreDNSImage: 'registry.k8s.io/coredns/coredns',
      DefaultCoreDNSVersion: 'v1.99.0',
      FlannelVersion: '0.99.0',
    };
    const source = 'https://raw.githubusercontent.com/siderolabs/talos/v1.13.99/pkg';
    web.set(
      `${source}/machinery/constants/constants.go`,
      Object.entries(constants)
        .map(([name, value]) => `\t${name} = "${value}"`)
        .join('\n'),
    );
    web.set(`${source}/images/list.go`, 'const DefaultSandboxImage = "registry.k8s.io/pause:3.99"');
    expect(await create('a.bundle')).toMatchObject({ exitCode: 0 });
    const { entries, facts } = await open('a.bundle');
    expect(entries.map(({ name }) => name)).toEqual(
      expect.arrayContaining(['registry.k8s.io/etcd:v3.6.99', 'registry.k8s.io/pause:3.99']),
    );
    expect(facts.lock.talosImages).toEqual(lock().talosImages);
  });

  it('turns charts in Helm repositories and git, manifests and providers into artifacts', async () => {
    const source = { kind: 'GitRepository', url: 'https://git.lab/fleet', branch: 'main' };
    const platform = { profile: 'none', with: ['kamaji', 'cluster-api', 'gateway-api', 'objectstorage-controller'] };
    const { create, list, web, upstream, at, open } = await operator({
      platform,
      flux: { manifest: 'install.yaml', source },
    });
    const items = await list();
    const pins = JSON.parse(await upstream.lockFor(items)) as { digests: Record<string, string> };
    const publish = (repository: string, name: string, version: string) => {
      web.set(
        `${repository}/index.yaml`,
        JSON.stringify({ entries: { [name]: [{ version, urls: [`${name}.tgz`] }] } }),
      );
      web.set(`${repository}/${name}.tgz`, name);
      return digestOf(Buffer.from(name));
    };
    for (const { kind, reference } of items.filter((one) => one.reference.startsWith('https:'))) {
      const [, repository = '', name = '', version = ''] = /^(.*)\/([^/]+):([^:]+)$/.exec(reference) ?? [];
      if (kind === 'chart') pins.digests[reference] = publish(repository, name, version);
      else pins.digests[reference] = digestOf(Buffer.from(String(web.set(reference, 'kind: List').get(reference))));
    }
    writeFileSync(at('rackwright.lock'), JSON.stringify(pins));
    publish('https://charts.lab', 'etcd', '1.0.0');
    const metadata =
      'name: kamaji\nversion: 0.0.0\ndependencies: [{ name: etcd, version: 1.0.0, repository: "https://charts.lab" }]';
    const archive = gzipSync(
      await tarOf([
        ['kamaji-1/charts/kamaji/Chart.yaml', Buffer.from(metadata)],
        ['kamaji-1/main.go', Buffer.from('')],
      ]),
    );
    const get = web.get.bind(web);
    web.get = (url) =>
      get(url) ?? (url.includes('/archive/') ? archive : url.includes('/releases/download/') ? url : undefined);
    expect(await create('a.bundle')).toMatchObject({ exitCode: 0 });

    const bundle = await open('a.bundle');
    const layersOf = (part: string) =>
      Promise.all(
        (bundle.entries.find(({ name }) => name.includes(part))?.blobs ?? [])
          .slice(2)
          .map(({ digest, size }) => buffer(bundle.stream(digest, 0, size))),
      );
    expect((await layersOf('/charts/cluster-api-operator:')).map(String)).toEqual(['cluster-api-operator']);
    expect((await layersOf('/files/gateway-api-')).map(String)).toEqual(['kind: List']);
    expect((await layersOf('/files/objectstorage-controller-')).join()).toContain('kubectl kustomize https://');
    expect((await layersOf('/charts/provider-kamaji:')).map((one) => String(one).split('/').at(-1))).toEqual([
      'control-plane-components.yaml',
      'metadata.yaml',
    ]);
    const chart = gunzipSync((await layersOf('/charts/kamaji:'))[0] ?? Buffer.alloc(0));
    const members = await scanTar({ read: async (start, length) => chart.subarray(start, start + length) });
    expect([...members.keys()]).toEqual(['kamaji/Chart.yaml', 'kamaji/charts/etcd-1.0.0.tgz']);
    expect(String(chart)).not.toContain('version: 0.0.0');
  });

  it('does not take the rack file for the bundle', async () => {
    const { create, at } = await operator();
    expect(await create('rack.yaml')).toMatchObject({ exitCode: 4 });
    expect(readFileSync(at('rack.yaml'), 'utf8')).toContain('kind: Rack');
  });
});
