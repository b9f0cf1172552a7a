import { generateKeyPairSync } from 'node:crypto';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Content } from '../../../core/oci-content.ts';
import type { Network, OpenHttp, UdpOptions } from '../../../core/ports.ts';
import { signCatalog } from '../../../installer/bundle/rack-registry/catalog.ts';
import { ensureContent, ensureUpgradeContent } from '../../../installer/bundle/rack-registry/ensure-content.ts';
import { withBundles } from '../../../installer/bundle/serve/with-bundles.ts';
import { decodeSntpAnswer, encodeSntpQuery } from '../../../installer/preflight/probes/sntp-message.ts';
import { peImage } from '../../../pxe/assets/pe.fixture.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { registryKeyOf } from '../../../talos/index.ts';
import { fakeSecrets } from '../../../talos/testing/fake-secrets.ts';
import { CliWorld } from '../../../test/fakes/cli-world.ts';
import { digestOf } from '../../../test/fakes/fake-upstream.ts';
import { nodeLargeFiles } from '../../adapters/files/large-files.ts';
import { nodeFiles } from '../../adapters/files/node-files.ts';
import { runCli } from '../../run-cli.ts';
import { loadRack } from '../../session/rack/load-rack.ts';
import { operator } from './operator.fixture.ts';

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
