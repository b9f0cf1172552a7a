import { once } from 'node:events';
import { createServer as createHttp1Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { Server, ServerCredentials } from '@grpc/grpc-js';
import { expect, it, onTestFinished } from 'vitest';
import { probeKms } from './probe-kms.ts';

const { signal } = new AbortController();

it('finds a gRPC server, and reports a refusal once it has stopped', async () => {
  const server = new Server();
  const port = await new Promise((resolve) => {
    server.bindAsync('127.0.0.1:0', ServerCredentials.createInsecure(), (_, bound) => resolve(bound));
  });
  const url = `grpc://127.0.0.1:${String(port)}`;
  expect(await probeKms(url, signal)).toEqual({ kind: 'responds' });
  await new Promise((resolve) => server.tryShutdown(resolve));
  expect(await probeKms(url, signal)).toEqual({ kind: 'refused', why: 'ECONNREFUSED' });
});

it.each(['grpc', 'https'])('does not take a web server for a KMS at %s://', async (scheme) => {
  const server = createHttp1Server().listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  expect(await probeKms(`${scheme}://127.0.0.1:${port}`, signal)).toMatchObject({ kind: 'refused' });
});
