import { readFileSync } from 'node:fs';
import { get } from 'node:http';
import { connect } from 'node:net';
import { expect, it } from 'vitest';
import { serveHttp } from './serve-http.ts';

/** The length of a port's accept queue, as Linux reports it (proc_net_tcp). */
function waitingAt(port: number): number {
  const address = `0100007F:${port.toString(16).toUpperCase().padStart(4, '0')}`;
  const listening = readFileSync('/proc/net/tcp', 'utf8')
    .split('\n')
    .map((line) => line.trim().split(/\s+/))
    .find(([, local, , state]) => local === address && state === '0A');
  return Number.parseInt(listening?.[4]?.split(':')[1] ?? '0', 16);
}

it('queues the connections of a whole rack while the event loop is busy', async () => {
  const server = await serveHttp({ address: '127.0.0.1', port: 0 }, async () => ({
    status: 404,
    headers: {},
  }));
  const clients = Array.from({ length: 1000 }, () =>
    connect({ host: server.local.address, port: server.local.port }).on('error', () => undefined),
  );
  try {
    // They connect in this turn and are accepted in the next.
    await new Promise<void>((resolve) => process.nextTick(resolve));
    let waiting = waitingAt(server.local.port);
    for (let poll = 0; waiting < clients.length && poll < 1000; poll += 1) waiting = waitingAt(server.local.port);
    expect(waiting).toBe(clients.length);
  } finally {
    for (const client of clients) client.destroy();
    await server.close();
  }
});

it('sends to a priority client before low-priority clients fill their buffers', async () => {
  const pieces: string[] = [];
  async function* body(path: string, count: number) {
    for (let piece = 0; piece < count; piece += 1) {
      pieces.push(path);
      yield Buffer.alloc(16 * 1024);
    }
  }
  const server = await serveHttp({ address: '127.0.0.1', port: 0 }, async ({ path }) => {
    const isPatient = path === '/patient';
    return { status: 200, headers: {}, isPatient, body: body(path, isPatient ? 100_000 : 200) };
  });
  const { address, port } = server.local;
  const download = (path: string) =>
    new Promise<void>((resolve) => {
      get({ host: address, port, path, agent: false }, (response) => {
        response.once('data', () => path === '/patient' && resolve());
        response.on('error', () => undefined).once('end', resolve);
      }).on('error', () => undefined);
    });
  try {
    const others = Array.from({ length: 15 }, () => download('/patient'));
    await Promise.all([...others, download('/first')]);
    // Without priorities, each other client would fill all its buffers first: thousands of chunks.
    expect(pieces.indexOf('/first')).toBeLessThan(100);
  } finally {
    await server.close();
  }
});
