import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import { type AddressInfo, connect, type Socket } from 'node:net';
import { afterEach, describe, expect, it } from 'vitest';
import { type ConnectionLimits, limitConnections } from './limit-connections.ts';

const open: { destroy(): void }[] = [];
afterEach(() => {
  for (const one of open.splice(0)) one.destroy();
});

/** Starts a server that never finishes a response, with clients on loopback addresses. */
async function serving(caps: ConnectionLimits) {
  const requests: { socket: Socket; response: ServerResponse }[] = [];
  const server = createServer((request, response) => {
    requests.push({ socket: request.socket, response });
    response.writeHead(200).write('begun');
  });
  const moved = limitConnections(server, caps);
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  open.push({ destroy: () => server.close().closeAllConnections() });
  const sendRequest = async (localAddress: string) => {
    const client = connect({ port: (server.address() as AddressInfo).port, host: '127.0.0.1', localAddress });
    open.push(client);
    const closed = new Promise<'closed'>((resolve) => client.on('close', () => resolve('closed')));
    client.on('error', () => undefined).write('GET / HTTP/1.1\r\nHost: a\r\n\r\n');
    await once(client, 'data');
    return { client, closed };
  };
  return { sendRequest, asked: requests, moved };
}

describe('limitConnections', () => {
  it('closes the longest-idle connection to admit a new client', async () => {
    const { sendRequest, asked: requests, moved } = await serving({ total: 3, perAddress: 2, timeoutMillis: 60_000 });
    const [first, second] = [await sendRequest('127.0.0.2'), await sendRequest('127.0.0.3')];
    await sendRequest('127.0.0.4');
    moved(requests[0]!.socket);
    await sendRequest('127.0.0.5');
    expect(await Promise.race([first.closed, second.closed.then(() => 'the second')])).toBe('the second');
  });

  it('limits the connections per address', async () => {
    const { sendRequest } = await serving({ total: 100, perAddress: 2, timeoutMillis: 60_000 });
    const other = await sendRequest('127.0.0.3');
    const first = await sendRequest('127.0.0.2');
    await sendRequest('127.0.0.2');
    await sendRequest('127.0.0.2');
    expect(await Promise.race([first.closed, other.closed.then(() => 'the other')])).toBe('closed');
  });

  it('resets the connection of a client that stops reading', async () => {
    const { sendRequest, asked: requests } = await serving({ total: 100, perAddress: 2, timeoutMillis: 600_000 });
    const still = await sendRequest('127.0.0.2');
    expect(requests[0]!.socket.timeout).toBe(600_000);
    // Shortened only now, so that it cannot expire before the request has arrived.
    requests[0]!.socket.setTimeout(50);
    still.client.pause();
    const failed = once(still.client, 'error');
    requests[0]!.response.write(Buffer.alloc(64 * 1024 * 1024));
    await once(requests[0]!.socket, 'close');
    still.client.resume();
    expect((await failed)[0]).toMatchObject({ code: 'ECONNRESET' });
  });
});
