import { createHash } from 'node:crypto';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { pack } from 'tar-stream';
import { expect, it, onTestFinished } from 'vitest';
import { nodeWorld } from '../bin/node-world.ts';
import type { Event } from '../core/event.ts';
import { peImage } from '../pxe/assets/pe.fixture.ts';
import { emptySchematic, findLoaders, readLock } from '../pxe/index.ts';
import { parseRackFile } from '../rack/file/parse-rack-file.ts';
import { SimFactory } from '../simulator/sim-factory.ts';
import { VirtualClock } from '../test/fakes/virtual-clock.ts';
import { fetchMissingFiles } from './fetch-missing-files.ts';

const ukiKey = `${emptySchematic}/v1.13.9/metal-amd64-uki.efi`;

/** Like the release, it has folders and symbolic links. */
async function ipxeArchive() {
  const archive = pack();
  archive.entry({ name: 'ipxeboot/', type: 'directory' });
  archive.entry({ name: 'ipxeboot/snponly.efi', type: 'symlink', linkname: 'x86_64/snponly.efi' });
  for (const name of ['i386/undionly.kpxe', 'x86_64/snponly.efi', 'x86_64-sb/snponly.efi', 'arm64/snponly.efi'])
    archive.entry({ name: `ipxeboot/${name}` }, name);
  archive.finalize();
  return gzipSync(Buffer.concat(await Array.fromAsync(archive as AsyncIterable<Uint8Array>)));
}

async function emptyFolder(keys = 'boot: { assets: {} }\nflux: { manifest: flux-install.yaml }') {
  const directory = await mkdtemp(join(tmpdir(), 'rackwright-fetch-'));
  const server = await SimFactory.start('127.0.0.1');
  onTestFinished(async () => {
    await server.close();
    await rm(directory, { recursive: true });
  });
  const sections = { '.osrel': 'ID=talos\nVERSION_ID=v1.13.9\n', '.cmdline': 'c', '.initrd': 'i', '.linux': 'l' };
  server.images.set(ukiKey, peImage(sections));
  server.images.set(`${emptySchematic}/v1.13.9/cmdline-metal-amd64`, Buffer.from('c'));
  const release = (name: string, bytes: Uint8Array) => {
    server.images.set(`${emptySchematic}/v1/${name}`, bytes);
    const digest = createHash('sha256').update(bytes).digest('hex');
    return { url: `${server.url}/image/${emptySchematic}/v1/${name}`, digest };
  };
  const releases = {
    flux: release('flux', Buffer.from('kind: Namespace\n')),
    ipxe: release('ipxe', await ipxeArchive()),
  };
  const text = `apiVersion: rackwright.dev/v1alpha1
kind: Rack
name: lab
talos: { version: v1.13.9, factory: "${server.url}", schematic: "${emptySchematic}" }
kubernetes: { version: v1.34.1 }
network: { interface: eth1, subnet: 10.0.0.0/24, vip: 10.0.0.10 }
machines: [{ name: cp-1, role: controlplane, mac: "52:54:00:00:00:01", address: 10.0.0.11, disk: { serial: A } }]
${keys.replace(/(flux: \{.*) \}/, '$1, source: { kind: GitRepository, url: "https://git.example/a", branch: main } }')}
`;
  // This host's own iPXE is hidden.
  const open = async (path: string) => (path.startsWith('/usr/') ? undefined : nodeWorld.files.open(path));
  const files = { ...nodeWorld.files, open };
  const events: Event[] = [];
  const options = {
    ...{ rackFile: parseRackFile('rack.yaml', text), directory, cacheDirectory: join(directory, 'cache') },
    ...{ emit: (event: Event) => void events.push(event), pause: new AbortController().signal },
  };
  const fetch = () => fetchMissingFiles(options, { ...nodeWorld, files, clock: new VirtualClock() }, releases);
  return { directory, server, releases, events, files, fetch };
}

it('downloads and pins the UKI, iPXE and Flux, and requests nothing the second time', async () => {
  const { directory, server, files, fetch } = await emptyFolder();
  await fetch();
  expect(Object.keys(await readLock(files, join(directory, 'rackwright.lock')))).toContain(ukiKey);
  expect(await readFile(join(directory, 'flux-install.yaml'), 'utf8')).toBe('kind: Namespace\n');
  const loaders = await findLoaders(files, join(directory, 'cache/ipxe'));
  expect(await Promise.all(loaders.map(async ({ name, path }) => [name, await readFile(path, 'utf8')]))).toEqual([
    ['undionly.kpxe', 'i386/undionly.kpxe'],
    ['snponly.efi', 'x86_64/snponly.efi'],
    ['snponly-arm64.efi', 'arm64/snponly.efi'],
  ]);
  server.requests.length = 0;
  await fetch();
  expect(server.requests).toEqual([]);
});

it('refuses a Flux manifest that is not the tested one, and writes no file', async () => {
  const { directory, releases, files, fetch } = await emptyFolder();
  releases.flux.digest = '0'.repeat(64);
  await expect(fetch()).rejects.toMatchObject({ code: 'pxe/release-changed' });
  expect(await files.mode(join(directory, 'flux-install.yaml'))).toBeUndefined();
});

it('only warns if a download fails', async () => {
  const { server, events, fetch } = await emptyFolder();
  server.images.clear();
  await fetch();
  expect(events.map(({ type }) => type)).toEqual([
    'download.started',
    'plan.doubted',
    'download.started',
    'plan.doubted',
  ]);
});

it.each([
  ['its own manifest', 'flux-install.yaml'],
  ['a missing manifest of another name', 'flux.yaml'],
])('requests nothing for a rack with its own UKI and %s', async (_what, manifest) => {
  const { directory, server, fetch } = await emptyFolder(
    `boot: { uki: { amd64: a.efi } }\nflux: { manifest: ${manifest} }`,
  );
  await writeFile(join(directory, 'flux-install.yaml'), 'mine');
  await fetch();
  expect([server.requests, await readFile(join(directory, 'flux-install.yaml'), 'utf8')]).toEqual([[], 'mine']);
});
