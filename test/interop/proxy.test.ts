import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import { type AddressInfo, connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { nodeClock } from '../../bin/adapters/host/node-clock.ts';
import { createHttpClient } from '../../bin/adapters/sockets/http/open-http.ts';
import { proxyVariables } from '../../core/rack-spec/proxy-variables.ts';
import { loadFromMemory, smallRack } from '../../rack/file/memory-rack.fixture.ts';
import { maintenanceIdentity } from '../../simulator/sim-pki.ts';
import { freePorts } from '../peers/free-ports.ts';
import { startProcess } from '../peers/kube-apiserver/start-control-plane.ts';
import { hangLimit } from '../runner/hang-limit.ts';

const opened = new AsyncDisposableStack();
let proxyPort: number;

beforeAll(async () => {
  const folder = await mkdtemp(join(tmpdir(), 'rackwright-proxy-'));
  opened.defer(() => rm(folder, { recursive: true }));
  [proxyPort = 0] = await freePorts(1);
  await writeFile(join(folder, 'proxy.conf'), `Port ${proxyPort}\nListen 127.0.0.1\nBasicAuth rack right-horse\n`);
  opened.defer(startProcess('tinyproxy', ['-d', '-c', 'proxy.conf'], folder));
  await vi.waitFor(() => once(connect(proxyPort, '127.0.0.1').end(), 'connect'), { timeout: hangLimit });
});
afterAll(() => opened.disposeAsync());

/** Linux routes 0.0.0.0 to loopback, but it is not exempt from the proxy as 127.0.0.1 is. */
async function hostOf(server: Server): Promise<string> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  opened.defer(() => server.close().closeAllConnections());
  return `0.0.0.0:${(server.address() as AddressInfo).port}`;
}

/** Sends a request with the environment that Talos and Flux get from this `egress`. */
async function get(url: string, { password = 'right-horse', noProxy = '[]' } = {}): Promise<string> {
  const egress = `egress: { proxy: 'http://127.0.0.1:${proxyPort}', username: rack, password: '\${P}', noProxy: ${noProxy} }\n`;
  const { spec } = await loadFromMemory(smallRack + egress, {}, { env: { P: password } });
  const openHttp = createHttpClient({ env: proxyVariables(spec) ?? {} });
  const { status, body } = await openHttp({ method: 'GET', url }, new AbortController().signal);
  return status === 200 ? text(body) : String(status);
}

describe('behind tinyproxy', () => {
  it('HTTP goes through the proxy with its login, unless the host is in noProxy', async () => {
    const url = `http://${await hostOf(createServer(({ headers }, response) => response.end(headers.via ?? 'direct')))}/`;
    expect(await get(url)).toContain('tinyproxy');
    expect(await get(url, { password: 'wrong' })).toBe('401');
    expect(await get(url, { password: 'wrong', noProxy: '[0.0.0.0]' })).toBe('direct');
  });

  it('HTTPS is tunnelled, and the certificate of the host is still verified', async () => {
    const url = `https://${await hostOf(createTlsServer(await maintenanceIdentity(['0.0.0.0'], nodeClock)))}/`;
    await expect(get(url)).rejects.toThrow(/certificate/);
    await expect(get(url, { password: 'wrong' })).rejects.toThrow(/401/);
  });
});
