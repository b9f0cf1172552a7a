import { generateKeyPairSync } from 'node:crypto';
import { copyFileSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { gunzipSync, gzipSync } from 'node:zlib';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { Content } from '../../../core/oci-content.ts';
import type { HttpDownloadCall, Network, OpenHttp, RunProgram, UdpOptions } from '../../../core/ports.ts';
import { openBundle } from '../../../installer/bundle/archive/open-bundle.ts';
import { scanTar } from '../../../installer/bundle/archive/scan-tar.ts';
import { blobsOf } from '../../../installer/bundle/content.ts';
import { signCatalog } from '../../../installer/bundle/rack-registry/catalog.ts';
import { ensureContent, ensureUpgradeContent } from '../../../installer/bundle/rack-registry/ensure-content.ts';
import { withBundles } from '../../../installer/bundle/serve/with-bundles.ts';
import { decodeSntpAnswer, encodeSntpQuery } from '../../../installer/preflight/probes/sntp-message.ts';
import { peImage } from '../../../pxe/assets/pe.fixture.ts';
import { tarOf } from '../../../pxe/index.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { registryKeyOf } from '../../../talos/index.ts';
import { fakeSecrets } from '../../../talos/testing/fake-secrets.ts';
import { rackText } from '../../../test/catalog/rack-text.ts';
import { CliWorld } from '../../../test/fakes/cli-world.ts';
import { digestOf, FakeUpstream } from '../../../test/fakes/fake-upstream.ts';
import { nodeLargeFiles } from '../../adapters/files/large-files.ts';
import { nodeFiles } from '../../adapters/files/node-files.ts';
import { runCli } from '../../run-cli.ts';
import { loadRack } from '../../session/rack/load-rack.ts';

interface Item {
  readonly kind: string;
  readonly name: string;
  readonly reference: string;
  readonly component: string;
}

const plain = {
  talos: { version: 'v1.13.9' },
  cluster: { cni: 'flannel' },
  platform: undefined,
  flux: { manifest: 'install.yaml', source: { kind: 'GitRepository', url: 'https://git.lab/fleet', branch: 'main' } },
};

/** An operator with a rack file in a real folder, and an internet that consists of `upstream` and `web`. */
async function operator(keys: object = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'rackwright-bundle-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const at = (name: string) => join(folder, name);
  const setRack = (more: object) => writeFileSync(at('rack.yaml'), rackText({ ...plain, ...keys, ...more }));
  setRack({});
  writeFileSync(at('uki.efi'), 'UKI');
  copyFileSync('simulator/flux-install.yaml', at('install.yaml'));
  const [upstream, web, calls] = [new FakeUpstream(), new Map<string, Uint8Array | string>(), [] as HttpDownloadCall[]];
  await upstream.writeLayout(at('image'));
  const faults = { alter: (_call: HttpDownloadCall, bytes: Uint8Array): Uint8Array => bytes };
  const openHttp: OpenHttp = async (call) => {
    calls.push(call);
    const { pathname: path } = new URL(call.url);
    const page =
      path === '/schematics'
        ? JSON.stringify({ id: digestOf(Buffer.from(call.body ?? '')).slice(7) })
        : web.get(call.url);
    const { status, headers, body } = path.startsWith('/v2/')
      ? await upstream.answer({ path, headers: call.headers ?? {} })
      : {
          status: page === undefined ? 404 : call.method === 'POST' ? 201 : 200,
          headers: {},
          body: Buffer.from(page ?? ''),
        };
    return {
      status,
      headers,
      body: ReadableStream.from([faults.alter(call, (body ?? Buffer.alloc(0)) as Uint8Array)]),
    };
  };
  const runProgram: RunProgram = async ({ argv, onOutput }) => {
    onOutput?.(`# ${argv.join(' ')}\n`, () => undefined);
    return { exitCode: 0, output: '' };
  };
  const run = async (...argv: string[]) => {
    const world = new CliWorld();
    const clock = { now: () => world.clock.now(), monotonic: () => 0, sleep: async () => undefined };
    const own = {
      files: nodeFiles,
      largeFiles: nodeLargeFiles,
      openHttp,
      runProgram,
      env: { HOME: folder },
      workingDirectory: folder,
    };
    return {
      exitCode: await runCli(['bundle', ...argv], Object.assign(Object.create(world) as CliWorld, own, { clock })),
      ...world.said,
    };
  };
  const list = async (...flags: string[]) =>
    (JSON.parse((await run('list', '-o', 'json', ...flags)).out) as { items: Item[] }).items;
  const lock = () =>
    JSON.parse(readFileSync(at('rackwright.lock'), 'utf8')) as {
      digests: Record<string, string>;
      talosImages?: object;
    };
  return {
    at,
    setRack,
    upstream,
    web,
    calls,
    faults,
    run,
    list,
    lock,
    create: (...argv: string[]) => run('create', ...argv, '--image', 'image'),
    open: async (name: string) => {
      const bundle = await openBundle(at(name), nodeFiles);
      onTestFinished(() => bundle.close());
      return bundle;
    },
  };
}

const schematic = (name: string) => ({
  customization: { systemExtensions: { officialExtensions: [`siderolabs/${name}`] } },
});
const machine = (number: number, more: object) => ({
  name: `m-${number}`,
  mac: `52:54:00:00:00:0${number}`,
  address: `10.0.0.1${number}`,
  disk: { serial: 'S' },
  ...more,
});

describe('bundle list', () => {
  it('has the images of the exact Talos release, of Kubernetes and Flux, the boot files and Rackwright', async () => {
    const references = (await (await operator({ talos: { version: 'v1.12.8' } })).list()).map(
      ({ reference }) => reference,
    );
    expect(references).toEqual(
      expect.arrayContaining([
        'uki.efi',
        'install.yaml',
        'ghcr.io/siderolabs/installer:v1.12.8',
        'ghcr.io/siderolabs/kubelet:v1.34.1',
        'ghcr.io/siderolabs/flannel:v0.27.4',
        'registry.k8s.io/etcd:v3.6.11',
        'registry.k8s.io/coredns/coredns:v1.14.3',
        'registry.k8s.io/pause:3.10.1',
        'registry.k8s.io/kube-apiserver:v1.34.1',
        'registry.k8s.io/kube-proxy:v1.34.1',
        'rackwright.invalid/rackwright:registry-v1',
        expect.stringContaining('/source-controller:'),
      ]),
    );
  });

  it('has an installer per schematic and release, and what patches and airGap.images name', async () => {
    const patch = {
      cluster: {
        etcd: { image: 'lab.example/etcd:v3.6.1' },
        inlineManifests: [{ name: 'a', contents: 'spec:\n  containers:\n    - image: nginx:1\n' }],
      },
    };
    const { list } = await operator({
      talos: { version: 'v1.13.9', schematic: schematic('drbd') },
      machines: [
        machine(1, { role: 'controlplane', patches: [{ inline: patch }] }),
        machine(2, { role: 'worker', talos: { schematic: schematic('zfs') } }),
      ],
      airGap: { address: '10.0.0.2', images: ['lab.example/shop:1'] },
      nodeAgent: 'lab.example/node-agent:1',
    });
    const references = (await list('--talos', 'v1.12.7')).map(({ reference }) => reference);
    expect(references.filter((one) => one.startsWith('factory.talos.dev/metal-installer/'))).toHaveLength(4);
    expect(references).toEqual(
      expect.arrayContaining([
        'lab.example/etcd:v3.6.1',
        'nginx:1',
        'lab.example/shop:1',
        'lab.example/node-agent:1',
        'registry.k8s.io/etcd:v3.6.9',
      ]),
    );
  });

  it('has everything that platform images lists, at its upstream source also with airGap', async () => {
    const source = { kind: 'OCIRepository', url: 'oci://registry.lab/fleet', tag: 'main' };
    const full = {
      talos: { version: 'v1.13.9', schematic: schematic('drbd') },
      cluster: {},
      platform: { profile: 'full' },
      flux: { manifest: 'install.yaml', source },
    };
    const { list, setRack, at } = await operator(full);
    const world = Object.assign(new CliWorld(), { files: nodeFiles, workingDirectory: at(''), env: { HOME: at('') } });
    await runCli(['platform', 'images', '-o', 'name'], world);
    setRack({ airGap: { address: '10.0.0.2' } });
    const items = await list();
    expect(items.filter(({ kind }) => kind === 'chart').length).toBeGreaterThan(20);
    expect(items.map(({ reference }) => reference)).toEqual(expect.arrayContaining(world.said.out.trim().split('\n')));
  });

  it('refuses a release whose images are not known', async () => {
    const { run } = await operator({ talos: { version: 'v1.13.99' } });
    expect(await run('list')).toMatchObject({
      exitCode: 4,
      err: expect.stringContaining('installer/release-images-unknown') as string,
    });
  });
});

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

describe('serving bundles to a rack', () => {
  const airGap = { address: '10.0.0.2' };

  /** Serves a.bundle, and returns the offset of the reply to an SNTP request. */
  async function serve(folder: string) {
    const world = { files: nodeFiles, largeFiles: nodeLargeFiles, env: { HOME: folder }, workingDirectory: folder };
    const replies: Uint8Array[] = [];
    let onQuery: UdpOptions['onMessage'] | undefined;
    const network: Network = {
      interfaces: () => [{ name: 'eth1', ipv4: [{ address: '10.0.0.2', prefixLength: 24 }] }],
      serveHttp: async (local) => ({ local, close: async () => undefined }),
      async openUdp(options) {
        if (options.port === 123) onQuery = (...message) => options.onMessage(...message);
        return {
          local: options,
          send: (bytes) => void replies.push(bytes),
          sendSegments: () => undefined,
          close: async () => undefined,
        };
      },
    };
    const options = {
      ...(await loadRack('rack.yaml', {}, world)),
      emit: () => undefined,
      pause: new AbortController().signal,
    };
    const { clock } = new CliWorld();
    return withBundles([join(folder, 'a.bundle')], options, { ...world, network, clock }, async () => {
      onQuery?.(encodeSntpQuery(new Uint8Array(8)), { address: '10.0.0.11', port: 123 });
      return (decodeSntpAnswer(replies[0] ?? new Uint8Array())?.sentAt ?? Number.NaN) - clock.now().getTime();
    });
  }

  it("restores the factory's UKI, its pins and the Flux manifest, and serves the time", async () => {
    const { create, list, web, at } = await operator({ airGap, boot: { assets: {} } });
    const uki = peImage({
      '.osrel': 'ID=talos\nVERSION_ID=v1.13.9\n',
      '.cmdline': 'talos',
      '.initrd': 'i',
      '.linux': 'k',
    });
    for (const { reference } of (await list()).filter(({ component }) => component === 'boot'))
      web.set(reference, reference.endsWith('.efi') ? uki : 'talos');
    expect(await create('a.bundle')).toMatchObject({ exitCode: 0 });
    const lock = readFileSync(at('rackwright.lock'), 'utf8');
    for (const name of ['.cache', 'rackwright.lock', 'install.yaml']) rmSync(at(name), { recursive: true });
    expect(await serve(at(''))).toBeCloseTo(0);
    expect(readFileSync(at('rackwright.lock'), 'utf8')).toBe(lock);
    expect(readFileSync(at('install.yaml'))).toEqual(readFileSync('simulator/flux-install.yaml'));
    const world = Object.assign(new CliWorld(), { files: nodeFiles, workingDirectory: at(''), env: { HOME: at('') } });
    expect(await runCli(['assets', 'verify'], world)).toBe(0);
  });

  it('refuses other content than the lock file pins, a missing signature, and an address of another computer', async () => {
    const { create, at, setRack, lock } = await operator({ airGap });
    await create('a.bundle');
    const pins = lock();
    writeFileSync(
      at('rackwright.lock'),
      JSON.stringify({ ...pins, digests: { 'registry.k8s.io/etcd:v3.6.12': digestOf(Buffer.from('other')) } }),
    );
    await expect(serve(at(''))).rejects.toMatchObject({ code: 'installer/bundle-untrusted' });
    writeFileSync(at('rackwright.lock'), JSON.stringify(pins));
    writeFileSync(at('bundle.pub'), generateKeyPairSync('ed25519').publicKey.export({ type: 'spki', format: 'pem' }));
    for (const [changed, code] of [
      [{ ...airGap, publicKey: 'bundle.pub' }, 'installer/bundle-untrusted'],
      [{ address: '10.0.0.3' }, 'installer/bundle-address-not-local'],
      [undefined, 'installer/not-air-gapped'],
    ] as const) {
      setRack({ airGap: changed });
      await expect(serve(at(''))).rejects.toMatchObject({ code });
    }
  });

  it('needs a bundle for a new pause image on the only control plane, and one for every architecture', async () => {
    const { create, at, open, setRack } = await operator({ airGap, talos: { version: 'v1.12.8' } });
    await create('a.bundle');
    const content = await open('a.bundle');
    const rackWith = async (served: Content) => {
      const ports = { files: nodeFiles, largeFiles: nodeLargeFiles };
      const place = await loadRack('rack.yaml', {}, { ...ports, env: { HOME: at('') }, workingDirectory: at('') });
      return {
        options: { ...place, bundle: { content: () => served } },
        ports,
        secrets: { read: async () => undefined },
      } as unknown as OpenRack;
    };
    await ensureUpgradeContent(await rackWith(content), ['v1.12.7'], ['v1.12.8']);
    const rack = await rackWith(content);
    // The registry has everything, but no bundle is served.
    const { entries } = content;
    const catalog = signCatalog({ generation: 1, entries }, registryKeyOf(fakeSecrets));
    const openHttp: OpenHttp = async ({ url }) => ({
      status: 200,
      headers: {},
      body: ReadableStream.from([Buffer.from(url.endsWith('status') ? '{"generation":1}' : catalog.text)]),
    });
    const alone = {
      options: { ...rack.options, bundle: undefined, stop: new AbortController().signal },
      ports: { ...rack.ports, openHttp },
      secrets: { read: async () => fakeSecrets },
    } as unknown as OpenRack;
    await ensureUpgradeContent(alone, ['v1.12.8'], ['v1.12.8']);
    await expect(ensureUpgradeContent(alone, ['v1.12.7'], ['v1.12.8'])).rejects.toMatchObject({
      code: 'installer/bundle-required',
    });
    setRack({ boot: { uki: { amd64: 'uki.efi', arm64: 'uki.efi' } } });
    await expect(ensureContent(await rackWith(content), 'all')).rejects.toMatchObject({
      code: 'installer/bundle-incomplete',
      message: expect.stringContaining('arm64') as string,
    });
  });
});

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
