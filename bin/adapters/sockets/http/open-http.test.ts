import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer, type RequestListener, type Server } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { HttpDownloadCall } from '../../../../core/ports.ts';
import { millis } from '../../../../core/values/millis.ts';
import { createKubeCredentials } from '../../../../test/fakes/kube-credentials.ts';
import { mentioning } from '../../../../test/fakes/mentions.ts';
import { createHttpClient, type HttpClientOptions } from './open-http.ts';
import { fetchPinned } from './request-pinned.ts';

const { signal } = new AbortController();

async function listen(server: Server, scheme = 'http') {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  return `${scheme}://127.0.0.1:${(server.address() as AddressInfo).port}`;
}
const serve = (handle: RequestListener) => listen(createServer(handle));

async function get(url: string, options: Partial<HttpClientOptions> = {}, call: Partial<HttpDownloadCall> = {}) {
  const openHttp = createHttpClient({ env: {}, backoff: millis(1), ...options });
  const { status, body } = await openHttp({ method: 'GET', url, ...call }, signal);
  return `${status} ${await text(body)}`;
}

describe('the HTTP client', () => {
  it('sends plain HTTP to HTTP_PROXY, and follows a redirect to loopback directly and without credentials', async () => {
    const direct = await serve((request, response) => response.end(`${request.url} ${request.headers.authorization}`));
    const proxied: unknown[] = [];
    const proxy = await serve((request, response) => {
      proxied.push(request.url);
      response.writeHead(307, { location: `${direct}/blob` }).end();
    });
    const headers = { authorization: 'Bearer secret' };
    expect(await get('http://registry.test/v2/', { env: { HTTP_PROXY: proxy } }, { headers })).toBe(
      '200 /blob undefined',
    );
    expect(proxied).toEqual(['http://registry.test/v2/']);
  });

  it('tunnels HTTPS through HTTPS_PROXY', async () => {
    const targets: unknown[] = [];
    const server = createServer().on('connect', (request, socket) => {
      targets.push(request.url);
      socket.end('HTTP/1.1 403 Forbidden\r\n\r\n');
    });
    await expect(get('https://registry.test/', { env: { HTTPS_PROXY: await listen(server) } })).rejects.toThrow(/403/);
    expect(targets).toEqual(['registry.test:443']);
  });

  it.each([
    ['retries a GET', {}, '200 3'],
    ['does not retry a POST', { method: 'POST' }, '503 1'],
    ['does not retry a single attempt', { isSingleAttempt: true }, '503 1'],
  ] as const)('%s after a 503', async (_, call, expected) => {
    let requests = 0;
    const url = await serve((_request, response) => {
      requests += 1;
      response.writeHead(requests < 3 ? 503 : 200).end(String(requests));
    });
    expect(await get(url, {}, call)).toBe(expected);
  });

  it('returns the last response when every attempt fails', async () => {
    expect(await get(await serve((_, response) => response.writeHead(503).end('busy')))).toBe('503 busy');
  });

  it('resumes a download that is cut', async () => {
    const url = await serve(({ headers: { range } }, response) => {
      if (range === undefined)
        response.writeHead(200, { etag: '"1"', 'content-length': 6 }).write('abc', () => response.destroy());
      else response.writeHead(206, { etag: '"1"', 'content-range': 'bytes 3-5/6' }).end('def');
    });
    expect(await get(url)).toBe('200 abcdef');
  });

  it('gives up on a download that stalls', async () => {
    const url = await serve((_, response) => void response.writeHead(200).write('a'));
    await expect(get(url, { idleTimeout: millis(1) }, { isSingleAttempt: true })).rejects.toMatchObject({
      code: 'platform/http-unanswered',
      message: mentioning(url),
    });
  });

  it('trusts a private CA only when it is in the system store, for BMCs too', async () => {
    const { authority, server } = await createKubeCredentials();
    const url = await listen(
      createTlsServer({ cert: server.crt, key: server.key }, (_, response) => response.end()),
      'https',
    );
    await expect(get(url)).rejects.toMatchObject({ remedy: mentioning('NODE_EXTRA_CA_CERTS') });

    const folder = await mkdtemp(join(tmpdir(), 'rackwright-ca-'));
    onTestFinished(() => rm(folder, { recursive: true }));
    await writeFile(join(folder, 'ca.pem'), authority.crt);
    const program = `
      const call = [{ method: 'GET', url: '${url}' }, new AbortController().signal];
      const { openHttp } = await import('${new URL('open-http.ts', import.meta.url).href}');
      const { fetchPinned } = await import('${new URL('request-pinned.ts', import.meta.url).href}');
      console.log(\`\${(await openHttp(...call)).status} \${(await fetchPinned(...call)).status}\`);`;
    const env = { SSL_CERT_FILE: join(folder, 'ca.pem') };
    const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '-e', program], { env });
    expect(stdout).toBe('200 200\n');
  });
});

it('explains a failed handshake with a BMC that supports only TLS 1.0', async () => {
  const { server } = await createKubeCredentials();
  const old = { minVersion: 'TLSv1', maxVersion: 'TLSv1', ciphers: 'DEFAULT@SECLEVEL=0' } as const;
  const url = await listen(createTlsServer({ cert: server.crt, key: server.key, ...old }), 'https');
  await expect(fetchPinned({ method: 'GET', url, certificate: 'AB' }, signal)).rejects.toThrow('bmc.through: ipmi');
});
