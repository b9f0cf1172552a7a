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
async function request(port: number, subject: string, body = '', login = {}): Promise<unknown> {
  const socket = connect(port, '127.0.0.1');
  try {
    socket.write(
      `CONNECT ${JSON.stringify({ verbose: false, ...login })}\r\nSUB reply 1\r\nPUB ${subject} reply ${body.length}\r\n${body}\r\n`,
    );
    for await (const line of createInterface({ input: socket })) {
      if (line.startsWith('{')) return JSON.parse(line);
      if (line.startsWith('-ERR')) return line;
    }
    throw new Error('NATS closed the connection');
  } finally {
    socket.destroy();
  }
}

/** Starts a server with the settings of an instance, and returns its port. Every password is `secret`. */
async function startNats(values: Readonly<Record<string, string>>): Promise<number> {
  const objects = await renderReleases(serviceInstance('nats', { replicas: '1', ...values }), fullRack);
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
  await writeFile(
    join(folder, 'nats.conf'),
    JSON.stringify(settings, null, 2).replaceAll(/<< \$PASSWORD_\w+ >>/g, 'secret'),
  );
  opened.defer(startProcess('nats-server', ['--config', 'nats.conf'], folder));
  return port;
}

it('real NATS stores a message with our server settings, within the size of the volume', async () => {
  const port = await startNats({ size: '2Gi' });
  const create = (name: string, bytes: number) =>
    request(port, `$JS.API.STREAM.CREATE.${name}`, JSON.stringify({ name, max_bytes: bytes }));
  expect(await vi.waitFor(() => create('large', 2 ** 31 + 1), { timeout: hangLimit })).toHaveProperty(
    'error.err_code',
    10_047,
  );
  expect(await create('orders', 2 ** 31)).not.toHaveProperty('error');
  expect(await request(port, 'orders', 'first')).toMatchObject({ stream: 'orders', seq: 1 });
});

it('real NATS admits only its users, each within its role', async () => {
  const port = await startNats({ users: 'ann:admin,web:readwrite,bi:readonly' });
  const as = (user: string, subject: string, body = '') => request(port, subject, body, { user, pass: 'secret' });
  const create = () => as('ann', '$JS.API.STREAM.CREATE.orders', '{"name":"orders"}');
  expect(await vi.waitFor(create, { timeout: hangLimit })).toHaveProperty('config.name', 'orders');
  expect(await request(port, 'orders')).toContain('Authorization Violation');
  expect(await as('web', 'orders', 'first')).toMatchObject({ seq: 1 });
  expect(await as('web', '$JS.API.STREAM.DELETE.orders')).toContain('Permissions Violation');
  expect(await as('bi', 'orders', 'second')).toContain('Permissions Violation');
});
