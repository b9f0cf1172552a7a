import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { mergeValues } from '../../../cluster/delivery/merge-values.ts';
import { dig } from '../../../cluster/index.ts';
import { hangLimit } from '../../runner/hang-limit.ts';
import { freePorts } from '../free-ports.ts';
import { startProcess } from '../kube-apiserver/start-control-plane.ts';
import { buildHelm } from './build-helm.ts';
import { fullRack, renderReleases, serviceInstance } from './render-releases.ts';

const opened = new AsyncDisposableStack();
beforeAll(async () => {
  await buildHelm();
});
afterAll(() => opened.disposeAsync());

/** Sends a request in the NATS protocol, and returns the JSON reply. */
async function request(port: number, subject: string, body = ''): Promise<unknown> {
  const socket = connect(port, '127.0.0.1');
  try {
    socket.write(`CONNECT {"verbose":false}\r\nSUB reply 1\r\nPUB ${subject} reply ${body.length}\r\n${body}\r\n`);
    for await (const line of createInterface({ input: socket })) if (line.startsWith('{')) return JSON.parse(line);
    throw new Error('NATS closed the connection');
  } finally {
    socket.destroy();
  }
}

it('real NATS stores a message with our server settings, within the size of the volume', async () => {
  const objects = await renderReleases(serviceInstance('nats', { size: '2Gi', replicas: '1' }), fullRack);
  const config = dig(
    objects.find(({ kind }) => kind === 'HelmRelease'),
    'spec',
    'values',
    'config',
  );
  const folder = await mkdtemp(join(tmpdir(), 'rackwright-nats-'));
  opened.defer(() => rm(folder, { recursive: true }));
  const [port = 0] = await freePorts(1);
  // The upstream chart sets the port and the store, and merges `config.merge` over them.
  expect(config).toHaveProperty('jetstream.enabled', true);
  const ofChart = { host: '127.0.0.1', port, jetstream: { store_dir: folder, max_memory_store: 0 } };
  const settings = mergeValues(ofChart, dig(config, 'merge') as Record<string, unknown>);
  await writeFile(join(folder, 'nats.conf'), JSON.stringify(settings, null, 2));
  opened.defer(startProcess('nats-server', ['--config', 'nats.conf'], folder));

  const create = (name: string, bytes: number) =>
    request(port, `$JS.API.STREAM.CREATE.${name}`, JSON.stringify({ name, max_bytes: bytes }));
  expect(await vi.waitFor(() => create('large', 2 ** 31 + 1), { timeout: hangLimit })).toHaveProperty(
    'error.err_code',
    10_047,
  );
  expect(await create('orders', 2 ** 31)).not.toHaveProperty('error');
  expect(await request(port, 'orders', 'first')).toMatchObject({ stream: 'orders', seq: 1 });
});
