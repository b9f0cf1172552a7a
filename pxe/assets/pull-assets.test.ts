import { createHash } from 'node:crypto';
import { chmod, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { nodeLargeFiles } from '../../bin/adapters/files/large-files.ts';
import { nodeFiles } from '../../bin/adapters/files/node-files.ts';
import { openHttp } from '../../bin/adapters/sockets/http/open-http.ts';
import { SimFactory } from '../../simulator/sim-factory.ts';
import { mentioning } from '../../test/fakes/mentions.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { emptySchematic } from './asset.ts';
import { AssetCache } from './asset-cache.ts';
import { readLock } from './asset-lock.ts';
import { peImage } from './pe.fixture.ts';
import { type AssetConfig, listAssets, pullAssets, verifyAssets } from './pull-assets.ts';
import { registerSchematic } from './register-schematic.ts';

const version = 'v1.13.9';
const ukiKey = `${emptySchematic}/${version}/metal-amd64-uki.efi`;
const cmdlineKey = `${emptySchematic}/${version}/cmdline-metal-amd64`;
const talosUki = (change: { version?: string; machine?: number; without?: string } = {}) => {
  const sections: Record<string, Uint8Array | string> = {
    '.osrel': `NAME="Talos"\nID=talos\nVERSION_ID=${change.version ?? version}\n`,
    '.cmdline': 'talos.platform=metal console=tty0',
    '.initrd': new Uint8Array(60_000).fill(1),
    '.linux': new Uint8Array(3_000_000).fill(2),
  };
  return peImage(
    Object.fromEntries(Object.entries(sections).filter(([name]) => name !== change.without)),
    change.machine === undefined ? {} : { machine: change.machine },
  );
};

let directory: string;
let factory: SimFactory;
let assetConfig: AssetConfig;

beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'rackwright-assets-'));
  factory = await SimFactory.start('127.103.0.1');
  factory.images.set(ukiKey, talosUki());
  factory.images.set(cmdlineKey, new TextEncoder().encode('talos.platform=metal console=tty0\n'));
  assetConfig = {
    schematic: emptySchematic,
    version,
    architectures: ['amd64'],
    secureBoot: false,
    factory: factory.url,
    lockPath: join(directory, 'rackwright.lock'),
    cache: new AssetCache(join(directory, 'cache'), { files: nodeFiles, largeFiles: nodeLargeFiles }),
  };
});

afterEach(async () => {
  await factory.close();
  await rm(directory, { recursive: true, force: true });
});

describe('pullAssets', () => {
  it('refuses a cache in which another user could replace a verified image', async () => {
    await pull();
    await chmod(assetConfig.cache.directory, 0o777);
    const refused = { code: 'platform/folder-open', exitCode: 3 };
    await expect(pull()).rejects.toMatchObject(refused);
    const [state] = await listAssets(assetConfig, nodeFiles);
    await expect(assetConfig.cache.verify(ukiKey, state?.locked)).rejects.toMatchObject(refused);
  });

  it('pins on the first pull, downloads nothing on the second and boots without the factory', async () => {
    expect((await pull()).map(({ outcome }) => outcome)).toEqual(['pinned', 'pinned']);
    const requestCount = factory.requests.length;
    await factory.close();
    expect((await pull()).map(({ outcome }) => outcome)).toEqual(['present', 'present']);
    expect(factory.requests).toHaveLength(requestCount);
    const [state] = await listAssets(assetConfig, nodeFiles);
    const path = await assetConfig.cache.require(ukiKey, state?.locked);
    expect(new Uint8Array(await readFile(path))).toEqual(talosUki());
    expect((await verifyAssets(assetConfig, nodeFiles)).map(({ key }) => key)).toEqual([ukiKey, cmdlineKey]);
    factory = await SimFactory.start('127.103.0.1');
  });

  it('downloads the pinned assets again when the cache is gone', async () => {
    await pull();
    await rm(assetConfig.cache.directory, { recursive: true });
    await expect(verifyAssets(assetConfig, nodeFiles)).rejects.toMatchObject({
      code: 'pxe/asset-missing',
      exitCode: 4,
    });
    expect((await pull()).map(({ outcome }) => outcome)).toEqual(['fetched', 'fetched']);
  });

  it('resumes an interrupted download, also in a later run', async () => {
    // The interruption loses fewer bytes than had already arrived.
    const cut = { kind: 'cut', afterBytes: 1_000_000 } as const;
    factory.trouble(ukiKey, cut, { kind: 'status', status: 503 });
    await pull();
    const [whole, first = 0, second] = offsets();
    expect([whole, second]).toEqual([undefined, first]);
    expect(first).toBeGreaterThan(0);
    expect(first).toBeLessThanOrEqual(cut.afterBytes);
    expect((await lock())[ukiKey]).toEqual({ ...digestOf(talosUki()), from: factory.url });

    await rm(join(directory, 'cache'), { recursive: true });
    factory.requests.length = 0;
    const down = { kind: 'status', status: 503 } as const;
    factory.trouble(ukiKey, cut, down, down, down, down);
    await expect(pull()).rejects.toMatchObject({ code: 'pxe/asset-unreachable', kind: 'environment' });
    await pull();
    expect(offsets().at(-1)).toBe(offsets()[1]);
    expect((await lock())[ukiKey]).toMatchObject(digestOf(talosUki()));
  });

  it('restarts a partial download when the file has changed', async () => {
    factory.trouble(ukiKey, ...[1, 2, 3, 4, 5].map(() => ({ kind: 'cut', afterBytes: 500_000 }) as const));
    await expect(pull()).rejects.toMatchObject({ code: 'pxe/asset-unreachable' });
    const other = talosUki();
    other[other.length - 1] = 9;
    factory.images.set(ukiKey, other);
    await pull();
    expect((await lock())[ukiKey]?.sha256).toBe(sha256Of(other));
  });

  it.each([
    ['too many bytes', 100_000_000],
    ['too few bytes', 5000],
  ])('does not trust a Content-Length that announces %s', async (_, contentLength) => {
    const lie = { kind: 'wrong-length', contentLength } as const;
    factory.trouble(ukiKey, lie);
    await pull().catch(() => undefined);
    const pinned = (await lock())[ukiKey];
    // Either the download was retried or it was rejected. A partial file is never accepted as complete.
    expect(pinned === undefined || pinned.sha256 === sha256Of(talosUki())).toBe(true);
    if (contentLength > 5000) expect(pinned).toBeDefined();
  });

  it('rejects content that differs from the pin and leaves lock file and cache unchanged', async () => {
    await pull();
    const before = await readFile(assetConfig.lockPath, 'utf8');
    await rm(join(directory, 'cache'), { recursive: true });
    factory.images.set(ukiKey, talosUki({ version: 'v1.13.9 ' }));
    await expect(pull()).rejects.toMatchObject({ code: 'pxe/asset-changed', exitCode: 3 });
    expect(await readFile(assetConfig.lockPath, 'utf8')).toBe(before);
    expect(await readdir(join(directory, 'cache', 'sha256'))).toEqual([]);
    expect(await readdir(join(directory, 'cache', 'partial'))).toEqual([]);
  });

  it.each<[string, Uint8Array, string]>([
    ['an empty file', new Uint8Array(), expect.any(String)],
    ['a proxy error page', new TextEncoder().encode('<html>'.repeat(99)), mentioning('EFI')],
    ['another version', talosUki({ version: 'v1.13.8' }), mentioning('v1.13.8', 'v1.13.9', '.osrel')],
    ['another architecture', talosUki({ machine: 0xaa64 }), mentioning('arm64', 'amd64')],
    ['an image without a kernel', talosUki({ without: '.linux' }), mentioning('initrd')],
    ['an image without a command line', talosUki({ without: '.cmdline' }), expect.any(String)],
    [
      'another OS',
      peImage({ '.osrel': 'ID=debian', '.linux': 'k', '.initrd': 'i', '.cmdline': 'c' }),
      mentioning('debian'),
    ],
  ])('does not pin a UKI that is %s', async (_, content, why) => {
    factory.images.set(ukiKey, content);
    await expect(pull()).rejects.toMatchObject({
      code: 'pxe/asset-unusable',
      message: why,
    });
    expect(await lock()).toEqual({});
  });

  it('reports the factory’s error without retrying', async () => {
    factory.images.delete(ukiKey);
    await expect(pull()).rejects.toMatchObject({
      code: 'pxe/asset-refused',
      message: expect.stringContaining('no image') as string,
    });
    expect(factory.requests).toHaveLength(1);
  });

  it('rejects an unsigned UKI when a certificate is pinned', async () => {
    const certificate = '-----BEGIN CERTIFICATE-----\n-----END CERTIFICATE-----\n';
    await expect(pull({ ...assetConfig, certificate })).rejects.toMatchObject({
      code: 'pxe/signature-refused',
    });
  });

  it('detects a corrupted byte in the cache', async () => {
    await pull();
    const { sha256 = '' } = (await lock())[ukiKey] ?? {};
    const bad = talosUki();
    bad[bad.length - 1] = 7;
    await writeFile(assetConfig.cache.pathOf(sha256), bad);
    await expect(verifyAssets(assetConfig, nodeFiles)).rejects.toMatchObject({ code: 'pxe/asset-changed' });
  });

  it.each([
    ['{', 'invalid JSON'],
    ['{"lockVersion":2,"assets":{}}', 'lockVersion'],
    ['{"lockVersion":1,"assets":{"../../etc/passwd":{"sha256":"","sizeBytes":1,"from":""}}}', 'assets'],
  ])('rejects the lock file %s', async (text, why) => {
    await writeFile(assetConfig.lockPath, text);
    await expect(pull()).rejects.toMatchObject({
      code: 'pxe/lock-broken',
      message: expect.stringContaining(why) as string,
    });
  });
});

describe('registerSchematic', () => {
  const text = 'customization: {}\n';
  const signal = new AbortController().signal;

  it('registers the schematic under the computed ID', async () => {
    await registerSchematic({ factory: assetConfig.factory, id: emptySchematic, text }, openHttp, signal);
    expect(factory.schematics.get(emptySchematic)).toBe(text);
  });

  it('rejects a different ID', async () => {
    const id = 'f'.repeat(64);
    await expect(registerSchematic({ factory: assetConfig.factory, id, text }, openHttp, signal)).rejects.toMatchObject(
      {
        code: 'pxe/schematic-differs',
        message: expect.stringContaining(emptySchematic) as string,
      },
    );
  });
});

function pull(what: AssetConfig = assetConfig) {
  return pullAssets(what, {
    openHttp,
    files: nodeFiles,
    largeFiles: nodeLargeFiles,
    clock: new VirtualClock(),
    signal: new AbortController().signal,
  });
}

const lock = () => readLock(nodeFiles, assetConfig.lockPath);
const sha256Of = (bytes: Uint8Array) => createHash('sha256').update(bytes).digest('hex');
const digestOf = (bytes: Uint8Array) => ({ sha256: sha256Of(bytes), sizeBytes: bytes.length });

/** The start offset of each request for the UKI; `undefined` for a request without a range. */
function offsets(): (number | undefined)[] {
  return factory.requests
    .filter((line) => line.includes(ukiKey))
    .map((line) => {
      const start = /bytes=(\d+)-/.exec(line)?.[1];
      return start === undefined ? undefined : Number(start);
    });
}
