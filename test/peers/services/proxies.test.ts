import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { createServer, type RequestListener, type Server } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { scrapeLabel } from '../../../cluster/catalog/monitoring/scrape-targets.ts';
import { dig, digList, digText, type KubeObject } from '../../../cluster/index.ts';
import { hangLimit } from '../../runner/hang-limit.ts';
import { freePorts } from '../free-ports.ts';
import { installFromConda } from '../install-from-conda.ts';
import { startProcess } from '../kube-apiserver/start-control-plane.ts';
import { buildHelm } from './build-helm.ts';
import { fullRack, renderReleases, serviceInstance } from './render-releases.ts';

const opened = new AsyncDisposableStack();
const soon = { timeout: hangLimit, interval: 100 };
let folder: string;
let nginx: string;

beforeAll(async () => {
  await buildHelm();
  nginx = join(await installFromConda('nginx', '1.31.1', 'nginx', true), 'sbin/nginx');
  folder = await mkdtemp(join(tmpdir(), 'rackwright-proxies-'));
  opened.defer(() => rm(folder, { recursive: true }));
  const key = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes'];
  for (const name of ['trusted', 'untrusted']) {
    const files = ['-keyout', `${name}.key`, '-out', `${name}.crt`, '-subj', '/CN=origin.test'];
    await promisify(execFile)('openssl', ['req', '-x509', ...key, ...files], { cwd: folder });
  }
});
afterAll(() => opened.disposeAsync());

async function listen(server: Server, port = 0): Promise<number> {
  await once(server.listen(port, '127.0.0.1'), 'listening');
  opened.defer(() => server.close().closeAllConnections());
  return (server.address() as AddressInfo).port;
}

/** The generated config of a proxy, and the objects around it. */
async function configOf(kind: string, values: Readonly<Record<string, string>>) {
  const objects = await renderReleases(serviceInstance(kind, values), fullRack);
  const deployment = objects.find((one) => one.kind === 'Deployment');
  return {
    objects,
    config: digText(deployment, 'spec', 'template', 'metadata', 'annotations', 'rackwright.dev/settings')!,
  };
}

/** Starts the replicas of a cache and a DNS server for them. Only addresses and paths in the config are replaced. */
async function startCache(values: Readonly<Record<string, string>>, replicas: number) {
  const { objects, config } = await configOf('http-cache', values);
  const headless = objects.find((one) => digText(one, 'spec', 'clusterIP') === 'None')!;
  const domain = `${headless.metadata.name}.tenant-shop.svc.cluster.local`;
  const service = `_${digText(digList(headless, 'spec', 'ports')[0], 'name')}._tcp.${domain}`;
  const [dns, front, shard, status] = await freePorts(4);
  const addresses = Array.from({ length: replicas }, (_, at) => `127.0.0.${at + 2}`);
  // The records that CoreDNS serves for a headless Service.
  const records = addresses.flatMap((address) => {
    const host = `${address.replaceAll('.', '-')}.${domain}`;
    return [`--host-record=${host},${address}`, `--srv-host=${service},${host},${shard},0,50`];
  });
  const isolated = ['--no-daemon', '--conf-file=/dev/null', '--no-resolv', '--no-hosts', '--bind-interfaces'];
  const served = ['--listen-address=127.0.0.1', `--port=${dns}`, '--host-record=origin.test,127.0.0.1', ...records];
  opened.defer(startProcess('dnsmasq', [...isolated, ...served], folder));
  const homes = addresses.map((address) => join(folder, `${address}-${front}`));
  for (const [at, home] of homes.entries()) {
    await mkdir(home);
    const local = config
      .replaceAll(' /cache/', ` ${home}/`)
      .replace(/resolver \S+/, `resolver 127.0.0.1:${dns}`)
      .replace('listen 8080', `listen ${addresses[at]}:${front}`)
      .replace('listen 8081', `listen ${addresses[at]}:${shard}`)
      .replace('listen 127.0.0.1:8082', `listen ${addresses[at]}:${status}`)
      .replace('/etc/ssl/certs/ca-certificates.crt', join(folder, 'trusted.crt'));
    await writeFile(join(home, 'nginx.conf'), local);
    // A single process, so that none is left behind when it is killed.
    const args = [
      '-e',
      'stderr',
      '-g',
      'daemon off; master_process off; user nobody nogroup;',
      '-c',
      join(home, 'nginx.conf'),
    ];
    opened.defer(startProcess(nginx, args, home));
  }
  const urls = addresses.map((address) => `http://${address}:${front}`);
  return { urls, homes, objects, statusUrl: `http://${addresses[0]}:${status}/` };
}

const podOf = (objects: readonly KubeObject[]) =>
  dig(
    objects.find(({ kind }) => kind === 'Deployment' || kind === 'StatefulSet'),
    'spec',
    'template',
  );

/** The second container of a pod, after checking that it would be scraped. */
function exporterOf(objects: readonly KubeObject[]): unknown {
  const [, exporter] = digList(podOf(objects), 'spec', 'containers');
  expect(dig(podOf(objects), 'metadata', 'labels')).toHaveProperty([scrapeLabel]);
  expect(exporter).toHaveProperty('ports.0.name', 'metrics');
  return exporter;
}

const expectStatus = (url: string, status: number) =>
  vi.waitFor(async () => expect((await fetch(url)).status).toBe(status), soon);

describe('real nginx with the config of an HTTP cache', () => {
  const requested: string[] = [];
  const site: RequestListener = (request, response) => {
    const { url = '', headers } = request;
    requested.push(url);
    if (url === '/old') response.writeHead(302, { location: `http://${headers.host}/new` }).end();
    else if (url === '/upload') void buffer(request).then(({ length }) => response.end(String(length)));
    else if (url === '/headers') response.end(JSON.stringify(headers));
    else response.writeHead(200, url.startsWith('/static/') ? { 'cache-control': 'max-age=3600' } : {}).end(url);
  };
  let cache: Awaited<ReturnType<typeof startCache>>;
  beforeAll(async () => {
    cache = await startCache({ origin: `http://origin.test:${await listen(createServer(site))}` }, 2);
    for (const url of cache.urls) await expectStatus(url, 200);
  });

  it('stores each response once, spread over the replicas, whichever replica is asked', async () => {
    const paths = Array.from({ length: 40 }, (_, at) => `/static/${at}`);
    for (const [at, url] of cache.urls.entries())
      for (const path of paths) {
        const args = ['-si', '--noproxy', '*', '-H', 'Host: shop.example.org', `${url}${path}`];
        const { stdout } = await promisify(execFile)('curl', args);
        expect(stdout).toContain(`X-Cache-Status: ${at === 0 ? 'MISS' : 'HIT'}`);
      }
    expect(requested.filter((path) => path.startsWith('/static/'))).toEqual(paths);
    const stored = async (home: string) =>
      (await readdir(join(home, 'kept'), { recursive: true, withFileTypes: true })).filter((one) => one.isFile())
        .length;
    const [first = 0, second = 0] = await Promise.all(cache.homes.map(stored));
    expect([first + second, first > 0, second > 0]).toEqual([paths.length, true, true]);
  });

  it('keeps the name of the origin out of redirects', async () => {
    const { headers } = await fetch(`${cache.urls[0]}/old`, { redirect: 'manual' });
    expect(headers.get('location')).toBe('/new');
  });

  it('serves its counters where its exporter reads them', async () => {
    expect(exporterOf(cache.objects)).toHaveProperty('args', ['--nginx.scrape-uri=http://127.0.0.1:8082/']);
    expect(await (await fetch(cache.statusUrl)).text()).toMatch(/^Active connections: \d/);
  });

  it('passes a large upload', async () => {
    const response = await fetch(`${cache.urls[0]}/upload`, { method: 'POST', body: Buffer.alloc(3_000_000) });
    expect(await response.text()).toBe('3000000');
  });

  it("tells the origin the public host and the client's address, whatever the client claims", async () => {
    const url = new URL('/headers', cache.urls[0]);
    const args = ['-s', '--noproxy', '*', '--interface', '127.0.0.9', '-H', 'X-Forwarded-For: 192.0.2.1', url.href];
    const { stdout } = await promisify(execFile)('curl', args);
    expect(JSON.parse(stdout)).toMatchObject({ 'x-forwarded-host': url.host, 'x-forwarded-for': '127.0.0.9' });
  });

  it('serves an HTTPS origin only while its certificate is trusted', async () => {
    const pairOf = async (name: string) => ({
      key: await readFile(join(folder, `${name}.key`)),
      cert: await readFile(join(folder, `${name}.crt`)),
    });
    const origin = createTlsServer(await pairOf('trusted'), site);
    const { urls } = await startCache({ origin: `https://origin.test:${await listen(origin)}` }, 1);
    await expectStatus(`${urls[0]}/trusted`, 200);
    origin.setSecureContext(await pairOf('untrusted'));
    origin.closeAllConnections();
    expect((await fetch(`${urls[0]}/untrusted`)).status).toBe(502);
    expect(requested).not.toContain('/untrusted');
  });
});

it('the exporter of a VPN relays metrics from loopback, and outlives a scrape before Outline has started', async () => {
  const exporter = exporterOf(await renderReleases(serviceInstance('vpn'), fullRack));
  expect(exporter).toMatchObject({ args: ['9093', '9092'], ports: [{ containerPort: 9093 }] });
  const [port = 0, outline = 0] = await freePorts(2);
  const [, ...script] = digList(exporter, 'command').map(String);
  const local = script.map((text) => text.replace('listen(from)', "listen(from, '127.0.0.1')"));
  opened.defer(startProcess(process.execPath, [...local, String(port), String(outline)], folder));
  const scrape = () => fetch(`http://127.0.0.1:${port}/metrics`);
  await vi.waitFor(() => expect(scrape()).rejects.not.toHaveProperty('cause.code', 'ECONNREFUSED'), soon);
  await listen(
    createServer(({ url }, response) => response.end(url)),
    outline,
  );
  expect(await (await scrape()).text()).toBe('/metrics');
});

describe('real HAProxy with the config of a balancer', () => {
  it('passes connections to every target, and serves metrics', async () => {
    const named = (name: string) =>
      listen(createServer((_request, response) => response.writeHead(200, { connection: 'close' }).end(name)));
    const targets = `127.0.0.1:${await named('first')},127.0.0.1:${await named('second')}`;
    const { config } = await configOf('balancer', { targets });
    const [port, dns, metrics] = await freePorts(3);
    const local = config
      .replace('bind :8404', `bind 127.0.0.1:${metrics}`)
      .replace('bind :8080', `bind 127.0.0.1:${port}`)
      .replace('parse-resolv-conf', `nameserver local 127.0.0.1:${dns}`);
    await writeFile(join(folder, 'haproxy.cfg'), local);
    opened.defer(startProcess('haproxy', ['-db', '-f', 'haproxy.cfg'], folder));
    const answers = new Set<string>();
    await vi.waitFor(async () => {
      answers.add(await (await fetch(`http://127.0.0.1:${port}`)).text());
      expect(answers).toEqual(new Set(['first', 'second']));
    }, soon);
    expect(await (await fetch(`http://127.0.0.1:${metrics}/metrics`)).text()).toContain(
      'haproxy_backend_active_servers{proxy="targets"} 2',
    );
  });
});
