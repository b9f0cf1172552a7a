import { once } from 'node:events';
import type { RequestListener } from 'node:http';
import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { afterEach, describe, expect, it } from 'vitest';
import { maintenanceIdentity } from '../../../../simulator/sim-pki.ts';
import { mentioning } from '../../../../test/fakes/mentions.ts';
import { nodeClock } from '../../host/node-clock.ts';
import { fetchHttp } from './request-http.ts';

const servers: Server[] = [];
afterEach(async () => {
  for (const server of servers.splice(0)) {
    server.closeAllConnections();
    await new Promise((closed) => void server.close(closed));
  }
});

/** Starts a server with a self-signed certificate. */
async function serve(answer: RequestListener): Promise<string> {
  const server = createServer(await maintenanceIdentity(['127.0.0.1'], nodeClock), answer).listen(0, '127.0.0.1');
  servers.push(server);
  await once(server, 'listening');
  return `https://127.0.0.1:${(server.address() as AddressInfo).port}/redfish/v1/`;
}

const { signal } = new AbortController();

describe('fetchHttp with anyCertificate', () => {
  it('returns the response without following redirects', async () => {
    const url = await serve((_request, response) => {
      response
        .writeHead(301, { location: 'https://elsewhere.invalid/', 'X-Is': 'a' })
        .end('{"RedfishVersion":"1.15.0"}');
    });
    const answer = await fetchHttp({ method: 'GET', url, anyCertificate: true }, signal);
    expect(answer).toMatchObject({ status: 301, headers: { 'x-is': 'a' }, text: '{"RedfishVersion":"1.15.0"}' });
  });

  it('rejects an untrusted certificate unless the option is set', async () => {
    const url = await serve((_request, response) => void response.end('{}'));
    await expect(fetchHttp({ method: 'GET', url }, signal)).rejects.toMatchObject({ code: 'platform/http-unanswered' });
  });

  it('limits the response to 1 MB and reports why a request failed', async () => {
    const url = await serve((_request, response) => void response.end('x'.repeat(3_000_000)));
    const fetchFrom = (from: string) => fetchHttp({ method: 'GET', url: from, anyCertificate: true }, signal);
    await expect(fetchFrom(url)).rejects.toMatchObject({ message: mentioning('1 MB') });
    const [gone] = servers.splice(0);
    gone?.closeAllConnections();
    await new Promise((closed) => void gone?.close(closed));
    await expect(fetchFrom(url)).rejects.toMatchObject({ message: expect.stringContaining('ECONNREFUSED') as string });
  });
});
