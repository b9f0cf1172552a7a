import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { maintenanceIdentity } from '../../../../simulator/sim-pki.ts';
import { nodeClock } from '../../host/node-clock.ts';
import { fetchPinned } from './request-pinned.ts';

it('fetchPinned sends no request until the server presents the pinned certificate', async () => {
  const identity = await maintenanceIdentity(['127.0.0.1'], nodeClock);
  const heard: string[] = [];
  const server = createServer(identity, (request, response) => {
    void text(request).then((body) => {
      heard.push(`${String(request.headers.authorization)} ${body}`);
      response.writeHead(201).end('{}');
    });
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const certificate = new X509Certificate(identity.cert).fingerprint256;
  const call = {
    method: 'POST',
    url: `https://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    headers: { authorization: 'Basic secret' },
    body: 'on',
  } as const;
  const { signal } = new AbortController();
  try {
    for (const wrong of [undefined, certificate.replace(/^../, (pair) => (pair === '00' ? '01' : '00'))]) {
      const refusal = { code: 'platform/certificate-unknown', message: expect.stringContaining(certificate) as string };
      await expect(fetchPinned({ ...call, certificate: wrong }, signal)).rejects.toMatchObject(refusal);
    }
    expect(heard).toEqual([]);
    expect(await fetchPinned({ ...call, certificate }, signal)).toMatchObject({ status: 201, text: '{}' });
    expect(heard).toEqual(['Basic secret on']);
  } finally {
    server.closeAllConnections();
    server.close();
  }
});
